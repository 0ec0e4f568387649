# shellcheck shell=bash disable=SC2034 # the variables are for the scripts that source this file
# Shared definitions for the release's build steps and checks.
set -euo pipefail
umask 022
export LC_ALL=C.UTF-8 TZ=UTC

scripts="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
checkout="${scripts%/deploy/release}"
version="$(sed -n 's:^  <version>\(.*\)</version>:\1:p' "$checkout/pom.xml")"
name="grove-$version"
# Debian sorts a tilde before everything else, so 1.0.0~SNAPSHOT counts as older than 1.0.0.
debian_version="${version//-/\~}"
package="grove_${debian_version}_amd64.deb"
timestamp="$(sed -n 's:.*<project.build.outputTimestamp>\(.*\)<.*:\1:p' "$checkout/pom.xml")"
SOURCE_DATE_EPOCH="$(date -d "$timestamp" +%s)"
export SOURCE_DATE_EPOCH

fail() {
  echo "release: $1" >&2
  exit "${2:-1}"
}

# Prints the comment at the top of the running script.
usage() {
  sed -n '2,/^$/s/^# \?//p' "$0"
}

require_programs() {
  local program
  for program in "$@"; do
    command -v "$program" >/dev/null ||
      fail "$program is not on the PATH; deploy/release/README.md says what to install" 2
  done
}

# timed TITLE COMMAND...: runs the command, and prints how long it took. Exits if the command fails.
timed() {
  local began=$SECONDS
  echo "release: $1 ..."
  "${@:2}" || fail "$1 failed"
  echo "release: $1 took $((SECONDS - began)) s"
}

# Sets RELEASE_JDK, unless it is set, to the JDK on the PATH.
find_jdk() {
  : "${RELEASE_JDK:=$(java -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java.home = //p')}"
  export RELEASE_JDK
}

# Runs a command, and prints its output only if it fails.
quietly() {
  local output
  output="$("$@" 2>&1)" || { echo "$output" >&2; return 1; }
}

# Creates a reproducible tar archive, which depends only on file names, contents and modes. The arguments are passed to
# tar.
pack() {
  tar --create --format=gnu --sort=name --mtime="$timestamp" --owner=0 --group=0 --numeric-owner "$@"
}

# Writes a detached signature for the file $1 to $1.asc, if RELEASE_SIGNING_KEY is set.
sign() {
  [[ -z "${RELEASE_SIGNING_KEY:-}" ]] || gpg --batch --armor --local-user "$RELEASE_SIGNING_KEY" --detach-sign "$1"
}

# Prints the checkout's tracked files and its untracked files that are not ignored, separated by NUL bytes.
source_files() {
  git -C "$checkout" ls-files -z --cached --others --exclude-standard
}

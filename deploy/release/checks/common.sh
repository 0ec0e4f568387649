# shellcheck shell=bash
# Shared functions for the release checks. Each check runs in the empty directory $WORK, and finds the release in $OUT.

# shellcheck source=../common.sh
source "$(dirname "$0")/../common.sh"
(($$ == 1)) || fail "run this through deploy/release/check, which gives it namespaces of its own" 2
cd "$WORK" || exit
trap 'echo "release: $0, line $LINENO: $BASH_COMMAND" >&2' ERR
trap '(($? == 0)) || [[ ! -e "$WORK/member.log" ]] || tail -n 40 "$WORK/member.log" >&2' EXIT

# Members run in a separate network namespace, where the default ports are free and no other host is reachable.
touch network
unshare --net=network ip link set lo up
isolated=(nsenter "--net=$WORK/network")

# expect WHAT WANTED FOUND: fails unless FOUND equals WANTED. WHAT names the value in the error message.
expect() {
  [[ "$2" == "$3" ]] || fail "$1: wanted '$2', found '$3'"
}

# await WHAT COMMAND...: retries the command until it succeeds. Fails after five minutes, or if the member exits.
await() {
  local limit=$((SECONDS + 300))
  until "${@:2}" >/dev/null 2>&1; do
    kill -0 "$member" 2>/dev/null || fail "the process ended before $1"
    ((SECONDS < limit)) || fail "five minutes passed before $1"
    sleep 0.2
  done
}

start() {
  "$@" >>"$WORK/member.log" 2>&1 &
  member=$!
}

# await_ready ADMIN_PORT: waits until the member's readiness probe succeeds.
await_ready() {
  await "the member was ready" "${isolated[@]}" curl -fs --noproxy '*' -m 10 "http://127.0.0.1:$1/readyz"
}

stop() {
  kill "$member"
  wait "$member" || fail "SIGTERM ended the member with exit code $?"
}

# shellcheck disable=SC2034 # the checks that source this file use these variables
{
  one_member=(member=m1 members=m1=localhost:4101:4102:4103)
  patiently=(--servers localhost:4101 --timeout 120s --wait 120s)
}

# kerberos_files DIRECTORY SEEN_AS: writes a jaas.conf and an empty keytab into DIRECTORY, which the member sees as the
# path SEEN_AS. With these files, a member starts only if its Java runtime supports Kerberos.
kerberos_files() {
  printf '\5\2' >"$1/keytab"
  echo "Server { com.sun.security.auth.module.Krb5LoginModule required keyTab=\"$2/keytab\" principal=\"*\"; };" \
    >"$1/jaas.conf"
  chmod a+r "$1/keytab" "$1/jaas.conf"
}

# Mounts /proc, /tmp, /run and /dev under the directory $1, so that programs can run in it with chroot.
furnish() {
  local device
  mount -t proc proc "$1/proc"
  mount -t tmpfs tmpfs "$1/tmp"
  mount -t tmpfs tmpfs "$1/run"
  mount -t tmpfs -o mode=755 tmpfs "$1/dev"
  for device in null zero random urandom; do
    touch "$1/dev/$device"
    mount --bind "/dev/$device" "$1/dev/$device"
  done
  ln -s /proc/self/fd "$1/dev/fd"
}

# Copies the Debian package to $1/this.deb. Also builds $1/next.deb for testing upgrades, which has a higher version and
# a changed configuration file.
copy_packages() {
  cp "$OUT/$package" "$1/this.deb"
  dpkg-deb --raw-extract "$OUT/$package" next
  sed -i '/^Version:/s/$/+1/' next/DEBIAN/control
  echo '# A new comment.' >>next/etc/grove/grove.properties
  quietly dpkg-deb -Znone --build next "$1/next.deb"
}

# Unpacks the release's tar archive, starts a member from it, and waits until the member is ready.
start_member() {
  tar -xf "$OUT/$name.tar.gz"
  start "${isolated[@]}" "$name/bin/grove" server --data=data "${one_member[@]/#/--}"
  quietly "${isolated[@]}" "$name/bin/grove" init "${patiently[@]}"
  await_ready 9290
}

# Compiles FirstLock.java with the class path $1, and runs it against a member of this release.
run_first_lock() {
  javac -d . -cp "$1" "$scripts/checks/FirstLock.java"
  start_member
  "${isolated[@]}" java -cp ".:$1" FirstLock 127.0.0.1:4101 2>>member.log | grep '^locked'
  stop
}

# Runs Maven with a new local repository, so that it cannot use artifacts that are cached on this machine.
fresh_maven() {
  MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" quietly mvn -B -q "-Dmaven.repo.local=$WORK/repository" "$@"
}

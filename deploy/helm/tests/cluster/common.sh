# shellcheck shell=bash disable=SC2034 # the variables are for the scripts that source this file
# Shared definitions for the test cluster's scripts. The cluster keeps its state in the directory $STATE.
set -euo pipefail

scripts="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
checkout="${scripts%/deploy/helm/tests/cluster}"
tools="$(realpath -m "${KUBERNETES_TOOLS:-$checkout/deploy/target/kubernetes}")"
export PATH="$tools/conda/bin:$PATH:/usr/sbin:/sbin"

node=10.244.0.1
pods=10.244.0.0/24
services=10.96.0.0/24

fail() {
  echo "cluster: $1" >&2
  exit "${2:-1}"
}

has_cgroup_v2() {
  [[ -e /sys/fs/cgroup/cgroup.controllers ]]
}

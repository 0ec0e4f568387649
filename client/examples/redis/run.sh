#!/usr/bin/env bash
# Runs the RedisFailover example with three Grove members and three Redis servers on free ports, and stops them all
# afterwards. Needs a source checkout, and redis-server (apt-get install redis-server).
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
command -v redis-server >/dev/null || { echo "redis-server is missing: apt-get install redis-server" >&2; exit 2; }
if [[ -z "${EXAMPLE_FOLDER:-}" ]]; then
  exec ../with-ensemble "$PWD/run.sh"
fi

program="$PWD/RedisFailover.java"
cd "$EXAMPLE_FOLDER"
java "$program" "$GROVE_SERVERS"

#!/usr/bin/env bash
# Simulates three machines on which cron starts the same job independently. Checks that the job completes exactly once,
# although it fails on the first machine that gets the lock.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
if [[ -z "${EXAMPLE_FOLDER:-}" ]]; then
  exec ../with-ensemble "$PWD/run.sh"
fi

night="$(date +%F)"
export REPORT="$EXAMPLE_FOLDER/report"
machines=()
for machine in 1 2 3; do
  MACHINE="$machine" ./cron.sh "$night" &
  machines+=($!)
done
wait "${machines[@]}"

cat "$REPORT"
[[ "$(grep -c failed "$REPORT")" == 1 && "$(grep -c 'done' "$REPORT")" == 1 ]] || { echo "not done once" >&2; exit 1; }

#!/usr/bin/env bash
# Three machines whose cron starts the same job, each with its own clock. The job is done once, although the first
# machine that has it fails.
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

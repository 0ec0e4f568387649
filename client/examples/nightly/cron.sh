#!/usr/bin/env bash
# What cron runs on each machine: waits for the others, since one of them may fail. A job that is not to be
# repeated after a failure needs only `grove lock PATH --once-within 10m -- JOB`.
#
#   cron.sh NIGHT
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
# A machine whose job fails leaves it to the next one.
grove lock /jobs/report --wait 60m -- ./job.sh "$1" || echo "machine $MACHINE gave up"

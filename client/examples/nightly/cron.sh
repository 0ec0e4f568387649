#!/usr/bin/env bash
# Cron runs this script on every machine. Each machine waits for the lock, so that it can take over if the job fails on
# another machine. If a failed job should not be retried, `grove lock PATH --once-within 10m -- JOB` is enough.
#
#   cron.sh NIGHT
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
# If the job fails here, the lock is released and the next machine tries.
grove lock /jobs/report --wait 60m -- ./job.sh "$1" || echo "machine $MACHINE gave up"

#!/usr/bin/env bash
# The nightly job, which cron.sh runs while holding the lock. It does nothing if this night's report is already done.
#
#   job.sh NIGHT
set -euo pipefail
mark="/jobs/report-of-$1"
status=0
message="$(grove get "$mark" 2>&1)" || status=$?
case $status in
  0) exit ;;
  1) ;; # There is no such znode.
  *)
    echo "machine $MACHINE can't tell whether it is done: $message" >&2
    exit $status
    ;;
esac
# To demonstrate a takeover, the first machine that runs the job fails halfway.
if [[ ! -e "$REPORT" ]]; then
  echo "machine $MACHINE failed" >"$REPORT"
  exit 1
fi
echo "machine $MACHINE has done the report of $1" >>"$REPORT"
grove create "$mark" "by machine $MACHINE" --ttl 1440m >/dev/null

# shellcheck shell=sh
# The first commands of the shell that Keeper.java starts. At the end of its input it kills all processes of a job.
mark=$2
program=
killed=' '
PATH=$PATH:/usr/bin:/bin
export LC_ALL=C

# Kills these processes and their descendants. They are stopped first, so that they start no others meanwhile.
kill_trees() {
  new=
  for pid; do
    case $killed in *" $pid "*) continue ;; esac
    killed="$killed$pid "
    new="$new,$pid"
    kill -s STOP "$pid"
  done
  [ -n "$new" ] || return
  # shellcheck disable=SC2046 # a list of numbers
  kill_trees $(pgrep -P "${new#,}")
  kill -s KILL "$@"
}

# A process can start another one and end during a search, so only several searches without news are the end.
kill_job() {
  kill_trees ${program:+"$program"}
  calm=0
  while [ "$calm" -lt 3 ]; do
    before=$killed
    for place in limits environ; do
      # shellcheck disable=SC2046 # a list of numbers
      kill_trees $(grep -lsF "$mark" /proc/[0-9]*/"$place" | cut -d / -f 3)
    done
    if [ "$killed" = "$before" ]; then calm=$((calm + 1)); else calm=0; fi
  done
}

trap '' HUP INT QUIT TERM TSTP USR1 USR2 PIPE
trap kill_job EXIT
echo ready

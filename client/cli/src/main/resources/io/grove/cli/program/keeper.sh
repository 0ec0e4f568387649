# shellcheck shell=sh
# Keeper.java starts a shell, and sends this script to its standard input. If the JVM exits while the job is running,
# that input is closed, and the shell kills all processes of the job. $2 is the number that identifies these processes
# (see Mark.java).
mark=$2
program=
killed=' '
PATH=$PATH:/usr/bin:/bin
export LC_ALL=C

# Kills the given processes and their descendants. Each process is stopped first, so that it cannot fork in the
# meantime.
kill_trees() {
  new=
  for pid; do
    case $killed in *" $pid "*) continue ;; esac
    killed="$killed$pid "
    new="$new,$pid"
    kill -s STOP "$pid"
  done
  [ -n "$new" ] || return
  # shellcheck disable=SC2046 # the output must be split into separate PIDs
  kill_trees $(pgrep -P "${new#,}")
  kill -s KILL "$@"
}

# Kills every process that carries the job's mark. One scan of /proc can miss a process whose parent forks and exits
# during the scan, so repeat until three consecutive scans find nothing new.
kill_job() {
  kill_trees ${program:+"$program"}
  calm=0
  while [ "$calm" -lt 3 ]; do
    before=$killed
    for place in limits environ; do
      # shellcheck disable=SC2046 # the output must be split into separate PIDs
      kill_trees $(grep -lsF "$mark" /proc/[0-9]*/"$place" | cut -d / -f 3)
    done
    if [ "$killed" = "$before" ]; then calm=$((calm + 1)); else calm=0; fi
  done
}

trap '' HUP INT QUIT TERM TSTP USR1 USR2 PIPE
trap kill_job EXIT
echo ready

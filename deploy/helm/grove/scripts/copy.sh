# Copies the new files of a continuous backup to remote storage with rclone. Backup files never change, so comparing
# file names is enough to find the new ones. Nothing on the remote is deleted or overwritten, so local damage does not
# spread. The modification time of the file `copied` is the start of the last complete round, which the backup process
# reports.
trap 'exit 0' TERM
# Stop rclone from trying to create the bucket, which most S3 credentials do not permit. It would try that in each round
# that does not list the remote.
export RCLONE_S3_NO_CHECK_BUCKET="${RCLONE_S3_NO_CHECK_BUCKET:-true}"
notes="${TMPDIR:-/tmp}"
cd "$COPY_FOLDER"
: >"$notes/done"
# Only the first round lists the remote, because most files may already be there after a restart.
listing=--no-traverse=false
while true; do
  touch "$notes/begun"
  # If the directory cannot be listed completely, this round must not be recorded as complete.
  find . -name lost+found -prune -o \( -name '*.grove' -o -name '*.commands' \) -print >"$notes/found" ||
    rm "$notes/begun"
  cut -c3- "$notes/found" >"$notes/all"
  awk 'FILENAME == ARGV[1] { copied[$0]; next } !($0 in copied)' "$notes/done" "$notes/all" >"$notes/new"
  if [ ! -s "$notes/new" ] ||
    rclone copy --files-from-raw "$notes/new" "$listing" --ignore-existing --order-by name . "$COPY_REMOTE"; then
    [ ! -s "$notes/new" ] || listing=--no-traverse
    mv "$notes/all" "$notes/done"
    [ ! -e "$notes/begun" ] || mv "$notes/begun" "$notes/copied"
  fi
  sleep 2 &
  wait
done

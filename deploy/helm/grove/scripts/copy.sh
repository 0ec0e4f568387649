# Copies the new files of a continuous backup to remote storage with rclone. Backup files never change, so comparing
# file names is enough to find the new ones. Nothing on the remote is deleted or overwritten, so local damage does not
# spread.
#
# The script copies in rounds, two seconds apart. After each complete round, it sets the modification time of the file
# `copied` to the start of that round. The backup process reads this time and reports it.
trap 'exit 0' TERM
# Most S3 credentials do not permit creating a bucket, so stop rclone from trying. It would otherwise try whenever it
# runs with --no-traverse.
export RCLONE_S3_NO_CHECK_BUCKET="${RCLONE_S3_NO_CHECK_BUCKET:-true}"
notes="${TMPDIR:-/tmp}"
cd "$COPY_FOLDER"
: >"$notes/done"
# After a restart, most files may already be on the remote, so let rclone list it. After the first successful copy, only
# new files remain, so later rounds skip the listing with --no-traverse.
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

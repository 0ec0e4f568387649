# Copies the new files of a continuous backup. They never change, so a list of names says what is new. Nothing is
# deleted or replaced at the remote, so damage here does not spread. The file `copied` has the time at which the last
# complete round began: the backup reports it.
trap 'exit 0' TERM
# Without a listing, rclone would try to create the bucket, which most users of S3 may not do.
export RCLONE_S3_NO_CHECK_BUCKET="${RCLONE_S3_NO_CHECK_BUCKET:-true}"
notes="${TMPDIR:-/tmp}"
cd "$COPY_FOLDER"
: >"$notes/done"
# The first round lists the remote, because most files may be there already.
listing=--no-traverse=false
while true; do
  touch "$notes/begun"
  # A folder that can't be listed must not count as copied.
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

# Takes a backup, reads it back, and deletes old ones: only those of this schedule and of this life of the ensemble, and
# only after the new one was read. A file that is damaged or dated in the future does not count, and stays.
cd "$BACKUP_FOLDER"
find . -maxdepth 1 -name "$BACKUP_NAME-*.grove.part" -mmin +1440 -delete
file="$BACKUP_NAME-$(date -u +%Y%m%dT%H%M%SZ).grove"
grove backup "$file"
if ! verdict="$(grove snapshot verify "$file")"; then
  mv "$file" "$file.damaged"
  exit 1
fi
echo "$verdict"
ensemble() { sed -n 's/.*, ensemble //p' <<<"$1"; }
own="$(ensemble "$verdict")"
count=0
for old in $(ls -1 "$BACKUP_NAME"-????????T??????Z.grove | sort -r); do
  if [[ "$old" > "$file" ]] || ! verdict="$(grove snapshot verify "$old")"; then
    continue
  fi
  if [[ "$(ensemble "$verdict")" == "$own" ]] && ((++count > BACKUPS_KEPT)); then
    rm -v "$old"
  fi
done

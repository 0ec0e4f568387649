# Takes a backup, reads it back, and deletes old ones: only those of this schedule and of this life of the ensemble, and
# only after the new one was read. A file that is damaged or dated in the future does not count, and stays.
cd "$BACKUP_FOLDER"
# Members report the age of this znode. It names the newest backup that was read back.
mark=/zookeeper/backup
case "${BACKUP_MODE:-}" in
  hold)
    trap 'exit 1' TERM
    echo "this pod takes no backup: it keeps $BACKUP_FOLDER mounted for kubectl exec until its job is deleted"
    sleep infinity &
    wait
    ;;
  first)
    # Only a refusal, which has the exit code 1, is an answer. After another failure the job is repeated.
    newest="$(grove get "$mark" --wait=10m --timeout=1m)" || (($? == 1)) || exit 1
    if [[ -f "$newest" ]]; then
      echo "a backup already exists: $newest"
      exit
    fi
    # This job is repeated until it succeeds, and must not fill the claim meanwhile.
    [[ ! -e /tmp/attempt ]] || rm -f "$(</tmp/attempt)"{,.part,.damaged}
    ;;
esac
find . -maxdepth 1 -name "$BACKUP_NAME-*.grove.part" -mmin +1440 -delete
file="$BACKUP_NAME-$(date -u +%Y%m%dT%H%M%SZ).grove"
[[ "${BACKUP_MODE:-}" != first ]] || echo "$file" >/tmp/attempt
grove backup "$file" --wait=2m --timeout=2m
if ! verdict="$(grove snapshot verify "$file")"; then
  mv "$file" "$file.damaged"
  exit 1
fi
echo "$verdict"
[[ "${BACKUP_MODE:-}" != first ]] || rm /tmp/attempt
# A job that failed here would be repeated, and its backups would displace older ones.
grove set "$mark" "$file" --timeout=1m 2>/dev/null || grove create "$mark" "$file" --timeout=1m ||
  echo "the backup is good, but $mark could not be written: the alert GroveBackupOld will fire"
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

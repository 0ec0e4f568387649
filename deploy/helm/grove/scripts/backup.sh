# Takes a backup, verifies it, and then deletes the oldest backups beyond $BACKUPS_KEPT. Only backups with the same name
# prefix and the same ensemble ID are counted and deleted. Files that are damaged or dated in the future are left alone.
cd "$BACKUP_FOLDER"
# This znode holds the file name of the newest verified backup. Members report its age as a metric.
mark=/zookeeper/backup
case "${BACKUP_MODE:-}" in
  hold)
    trap 'exit 1' TERM
    echo "this pod takes no backup: it keeps $BACKUP_FOLDER mounted for kubectl exec until its job is deleted"
    sleep infinity &
    wait
    ;;
  first)
    # Exit code 1 means that the ensemble rejected the read, as it does if the znode does not exist. After any other
    # failure, exit so that Kubernetes retries the job.
    newest="$(grove get "$mark" --wait=10m --timeout=1m)" || (($? == 1)) || exit 1
    if [[ -f "$newest" ]]; then
      echo "a backup already exists: $newest"
      exit
    fi
    # Delete the files of the previous attempt, so that retries of this job do not fill the volume.
    [[ ! -e /tmp/attempt ]] || rm -f "$(</tmp/attempt)"{,.*.part,.damaged}
    ;;
esac
find . -maxdepth 1 -name "$BACKUP_NAME-*.grove*.part" -mmin +1440 -delete
file="$BACKUP_NAME-$(date -u +%Y%m%dT%H%M%SZ).grove"
[[ "${BACKUP_MODE:-}" != first ]] || echo "$file" >/tmp/attempt
grove backup "$file" --wait=2m --timeout=2m
if ! verdict="$(grove snapshot verify "$file")"; then
  mv "$file" "$file.damaged"
  exit 1
fi
echo "$verdict"
[[ "${BACKUP_MODE:-}" != first ]] || rm /tmp/attempt
# Do not fail if the znode cannot be written. Kubernetes would retry the job, and the extra backups would displace older
# ones.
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

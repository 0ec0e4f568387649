# If /etc/grove-backup/restore has left a backup here, restore from it. Once the member has been initialized, delete the
# backup instead, so that it is never restored twice.
if [[ -e /var/lib/grove/restore.grove ]]; then
  if grep -qsxE 'state=(initialised|outdated|removed)' /var/lib/grove/data/grove.member; then
    rm /var/lib/grove/restore.grove
  else
    export GROVE_RESTORE_FILE=/var/lib/grove/restore.grove
  fi
fi
[[ -z "${PAUSED:-}" ]] || exec perl /etc/grove-backup/paused

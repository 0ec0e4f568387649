# The backup that /etc/grove-backup/restore has left is used until the member has begun, and never afterwards.
if [[ -e /var/lib/grove/restore.grove ]]; then
  if grep -qsxE 'state=(initialised|outdated|removed)' /var/lib/grove/data/grove.member; then
    rm /var/lib/grove/restore.grove
  else
    export GROVE_RESTORE_FILE=/var/lib/grove/restore.grove
  fi
fi
[[ -z "${PAUSED:-}" ]] || exec perl /etc/grove-backup/paused

# Fails with an error message unless $BACKUP_FILE is a complete, undamaged backup.
grove snapshot verify "$BACKUP_FILE"

# Ends with a sentence unless $BACKUP_FILE is a whole backup.
grove snapshot verify "$BACKUP_FILE"

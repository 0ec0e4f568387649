exec grove backup --follow=/backup --keep="$BACKUPS_KEPT" --metrics=:9290 ${COPIED:+"--copied=$COPIED"}

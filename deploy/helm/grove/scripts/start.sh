# A removed member cannot start on its old data directory, for example after scaling from 5 replicas to 3 and back to 5.
# Move that directory aside, so that the member rejoins with an empty one. An init container cannot do this, because it
# does not run again on a container restart, and a member may learn of its removal only after it has started.
folder=/var/lib/grove/data
if grep -qsx state=removed "$folder/grove.member"; then
  rm -rf "$folder.removed"
  mv "$folder" "$folder.removed"
  echo "this member was removed: it starts with an empty data directory, and the old one is now $folder.removed"
fi
# After `kubectl scale`, GROVE_MEMBERS lacks the new pods. Add this pod by copying the first entry and changing the
# name.
if [[ ",$GROVE_MEMBERS" != *",$GROVE_MEMBER="* ]]; then
  first="${GROVE_MEMBERS%%,*}"
  export GROVE_MEMBERS="$GROVE_MEMBERS,$GROVE_MEMBER=$GROVE_MEMBER.${first#*.}"
fi
exec /opt/grove/bin/grove "$@"

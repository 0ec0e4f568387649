#!/bin/bash
# Prepares a paused member to bootstrap a new ensemble from the backup on standard input. The member's old data is kept.
#   restore [--again] <BACKUP
set -euo pipefail
refuse() { echo "$GROVE_MEMBER is unchanged: $*" >&2 && exit 1; }
[[ "$*" =~ ^(--again)?$ ]] || refuse "the backup comes from the standard input, and the only option is --again"
[[ -n "${PAUSED:-}" ]] || refuse "its member is not paused"
! grep -q '^restore.file=' "$GROVE_CONFIG" || refuse "clear the value restore.from first, and delete the pods again"
cd /var/lib/grove
umask 077
rm -f restore.part.*
part="$(mktemp restore.part.XXXXXX)"
trap 'rm -f "$part"' EXIT
cat >"$part" || refuse "the backup could not be written to its volume"
[[ -s "$part" ]] || refuse "the standard input is empty: kubectl exec needs -i"
verdict="$(grove snapshot verify - <"$part")" || refuse "the backup cannot be used"
backup="${verdict##*intact, }"
if [[ -z "$*" && -e data/grove.member ]] && ! grep -qsx state=waiting data/grove.member &&
  grep -qsxF "$backup" restored; then
  refuse "this backup was restored here before, and the data may be newer. Use --again to restore it anyway"
fi
sync "$part"
mv "$part" restore.grove
if [[ -e data && "$(ls -A data)" != grove.init ]]; then
  old="$(mktemp -d "$PWD/before-$(date -u +%Y%m%dT%H%M%SZ)-XXXX")"
  find . -maxdepth 1 '(' -name data -o -name data.members ')' -exec mv -t "$old" {} +
  echo "$GROVE_MEMBER keeps its old data in $old/data"
fi
# This file lets the member create the ensemble, once.
[[ -d data ]] || mkdir -m 750 data
: >data/grove.init
echo "$backup" >>restored
sync data restored .
echo "$GROVE_MEMBER will begin with the backup of $backup"

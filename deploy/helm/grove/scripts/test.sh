# The script of `helm test`. It waits up to a minute for `grove doctor` to find no problems, because members may have
# just started. Then it writes a znode through the first of $GROVE_SERVERS, and reads it through each of the others.
until findings="$(grove doctor --timeout=30s 2>&1)"; do
  if ((SECONDS >= 60)); then
    echo "$findings"
    exit 1
  fi
  sleep 5
done
echo "$findings"
IFS=, read -ra servers <<<"$GROVE_SERVERS"
readers=("${servers[@]:1}")
path="/grove-helm-test-$SRANDOM"
# Use a long timeout, because DNS can return a member's old address for 30 seconds after an upgrade.
patiently=--timeout=1m
# The TTL ensures that the znode is deleted even if this pod is killed.
grove create "$patiently" --servers "${servers[0]}" --ttl 5m "$path" "$HOSTNAME" >/dev/null
trap 'grove rm "$patiently" "$path"' EXIT
echo "written through ${servers[0]}"
for server in "${readers[@]:-${servers[0]}}"; do
  data="$(grove get "$patiently" --servers "$server" --raw "$path")"
  if [[ "$data" != "$HOSTNAME" ]]; then
    echo "$server has other data in $path: $data"
    exit 1
  fi
  echo "read through $server"
done

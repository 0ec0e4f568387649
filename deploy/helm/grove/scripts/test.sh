# Writes through the first of $GROVE_SERVERS, and reads through each other one. Members that have just started get a
# minute until `grove doctor` has to find nothing wrong.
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
# Just after an update, a name server can give the old address of a member for half a minute.
patiently=--timeout=1m
# The time to live removes the znode if this pod is killed.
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

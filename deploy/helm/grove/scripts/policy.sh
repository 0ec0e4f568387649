# Applies the access policy $POLICY as the superuser. Members may be starting or restarting, so it retries until a
# member accepts the superuser and has a leader. Any other failure means that the policy is invalid.
: "${GROVE_AUTH:?is missing in the secret that superuser.secret names}"
printf '%s\n' "$POLICY" >/tmp/policy.json
IFS=, read -ra servers <<<"$GROVE_SERVERS"
while true; do
  for server in "${servers[@]}"; do
    if ! grove whoami --servers "$server" --timeout=20s | grep -q '^super:'; then
      echo "waiting until $server accepts GROVE_AUTH as the superuser"
      continue
    fi
    code=0
    output="$(grove apply --servers "$server" --timeout=1m --prune --file /tmp/policy.json 2>&1)" || code=$?
    echo "$output"
    # Retry after exit code 3 (no connection, no leader, or a timeout) and after BAD_VERSION (a concurrent change of the
    # policy). Otherwise exit with the command's exit code.
    ((code == 3)) || [[ "$code $output" == 1*BAD_VERSION* ]] || exit "$code"
  done
  sleep 3
done

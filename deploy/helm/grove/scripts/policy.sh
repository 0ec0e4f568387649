# Applies $POLICY as the superuser. Waits for a member that knows the superuser and has a leader, because members may be
# starting or restarting. Any other failure means that the policy is wrong.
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
    # Exit code 3: no connection, no leader, or no answer in time. BAD_VERSION: the policy has changed meanwhile.
    ((code == 3)) || [[ "$code $output" == 1*BAD_VERSION* ]] || exit "$code"
  done
  sleep 3
done

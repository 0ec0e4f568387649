# The member does not wait for this: it has to start while the API is away, too.
if [[ -z "${published:-}" &&
  "$(cat /etc/grove-connection/ca.crt 2>/dev/null)" != "$(cat /etc/grove-tls/ca.crt)" ]]; then
  for _ in {1..10}; do
    certificate && break
    echo "could not copy ca.crt into the ConfigMap $CERTIFICATE_CONFIG_MAP"
    sleep 30
  done &
fi

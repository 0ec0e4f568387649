# Publishes ca.crt in the ConfigMap, at startup and after each renewal of the CA. The loop runs in the background,
# because the member must be able to start while the Kubernetes API is unavailable. It publishes only when this pod's
# own file changes, so a pod that still has the old secret does not undo a renewal.
published="${published:-$(cat /etc/grove-connection/ca.crt 2>/dev/null || true)}"
pause=10
while true; do
  current="$(cat /etc/grove-tls/ca.crt 2>/dev/null || true)"
  if [[ "$current" == "$published" ]] || certificate; then
    published="$current" pause=10
  else
    echo "could not copy ca.crt into the ConfigMap $CERTIFICATE_CONFIG_MAP"
    ((pause > 1000)) || pause=$((pause * 2))
  fi
  sleep "$pause"
done &

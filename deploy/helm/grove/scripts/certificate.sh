# The chart's own certificate. The API is only needed while the secret is empty.
certificate=(/opt/grove/bin/grove pod-certificate --folder=/etc/grove-tls
  --account=/var/run/secrets/kubernetes.io/serviceaccount "--api=$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT")
published="--config-map=$CERTIFICATE_CONFIG_MAP"
if [[ ! -s /etc/grove-certificate/tls.key ]]; then
  "${certificate[@]}" "$published" "--secret=$CERTIFICATE_SECRET" "--hosts=$CERTIFICATE_HOSTS"
else
  ln -sf /etc/grove-certificate/{ca.crt,tls.crt,tls.key} /etc/grove-tls
  if [[ "$(cat /etc/grove-connection/ca.crt 2>/dev/null)" != "$(cat /etc/grove-tls/ca.crt)" ]]; then
    # The member does not wait for this: it has to start while the API is away, too.
    for _ in {1..10}; do
      "${certificate[@]}" "$published" && break
      echo "the ConfigMap $CERTIFICATE_CONFIG_MAP has not received ca.crt"
      sleep 30
    done &
  fi
fi

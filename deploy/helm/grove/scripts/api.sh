# Copies ca.crt into the ConfigMap for applications, after what the further flags ask for.
certificate() {
  /opt/grove/bin/grove pod-certificate --folder=/etc/grove-tls "--config-map=$CERTIFICATE_CONFIG_MAP" "$@" \
    --account=/var/run/secrets/kubernetes.io/serviceaccount "--api=$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT"
}

# Sets up the certificate that the chart generates. The Kubernetes API is called only if the secret is still empty.
if [[ -s /etc/grove-certificate/tls.key ]]; then
  ln -sf /etc/grove-certificate/{ca.crt,tls.crt,tls.key} /etc/grove-tls
else
  certificate "--secret=$CERTIFICATE_SECRET" "--hosts=$CERTIFICATE_HOSTS"
  # The call above has already published ca.crt, but the mounted ConfigMap does not show it yet. Set $published, so
  # that the loop in authority.sh does not start another JVM to publish it again.
  published="$(</etc/grove-tls/ca.crt)"
fi

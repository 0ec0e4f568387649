# Runs `grove pod-certificate`, which copies ca.crt into the ConfigMap that applications read. Additional flags can make
# it obtain the certificate first. The JVM option variables are unset, because agents and JMX ports in them are meant
# for the member, and a port can be opened only once.
certificate() {
  env -u JAVA_TOOL_OPTIONS -u JDK_JAVA_OPTIONS -u _JAVA_OPTIONS \
    /opt/grove/bin/grove pod-certificate --folder=/etc/grove-tls "--config-map=$CERTIFICATE_CONFIG_MAP" "$@" \
    --account=/var/run/secrets/kubernetes.io/serviceaccount "--api=$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT"
}

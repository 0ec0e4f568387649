# Runs a `grove` command that calls the Kubernetes API. The JVM option variables are unset, because agents and JMX ports
# in them are meant for the member, and a port can be opened only once.
pod_command() {
  env -u JAVA_TOOL_OPTIONS -u JDK_JAVA_OPTIONS -u _JAVA_OPTIONS /opt/grove/bin/grove "$@" \
    --account=/var/run/secrets/kubernetes.io/serviceaccount "--api=$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT"
}
# Copies ca.crt into the ConfigMap that applications read. Additional flags can make it obtain the certificate first.
certificate() {
  pod_command pod-certificate --folder=/etc/grove-tls "--config-map=$CERTIFICATE_CONFIG_MAP" "$@"
}

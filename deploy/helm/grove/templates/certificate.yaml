{{- $members := printf "%s-members.%s.svc" (include "grove.fullname" .) .Release.Namespace }}
{{- $service := printf "%s.%s" (include "grove.fullname" .) .Release.Namespace }}
{{- $names := list (printf "*.%s" $members) (printf "*.%s.%s" $members .Values.clusterDomain) (include "grove.fullname" .) $service }}
{{- $names = concat $names (list (printf "%s.svc" $service) (printf "%s.svc.%s" $service .Values.clusterDomain) "localhost") .Values.tls.hosts }}
{{- $secret := include "grove.tlsSecret" . }}
{{- if and .Values.tls.enabled .Values.tls.issuer }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "grove.fullname" . }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  secretName: {{ $secret }}
  issuerRef:
    name: {{ .Values.tls.issuer }}
    kind: {{ .Values.tls.issuerKind }}
  # Members show it to each other in both directions.
  usages: ["digital signature", "key encipherment", "server auth", "client auth"]
  privateKey:
    algorithm: ECDSA
    encoding: PKCS8
    rotationPolicy: Always
  dnsNames:
    {{- toYaml $names | nindent 4 }}
{{- else if and .Values.tls.enabled (not .Values.tls.secret) }}
{{- $hosts := join "," .Values.tls.hosts }}
{{- $old := lookup "v1" "Secret" .Release.Namespace $secret | default dict }}
{{- $data := $old.data }}
{{- if not $data }}
  {{- /* The key of the authority is kept nowhere, so nobody can sign another certificate. */}}
  {{- $authority := genCA (printf "authority of %s" (include "grove.fullname" .)) 3650 }}
  {{- $made := genSignedCert (include "grove.fullname" .) nil $names 3650 $authority }}
  {{- $data = dict "ca.crt" (b64enc $authority.Cert) "tls.crt" (b64enc $made.Cert) "tls.key" (b64enc $made.Key) }}
{{- else if ne $hosts (dig "metadata" "annotations" "grove.io/hosts" "" $old) }}
  {{- fail (printf "tls.hosts has changed, but the certificate in the secret %s is made only once. Leave the value, or take another certificate as README.md says under TLS." $secret) }}
{{- end }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $secret }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  annotations:
    grove.io/hosts: {{ quote $hosts }}
    {{- include "grove.commonAnnotations" . }}
type: kubernetes.io/tls
# Where the chart sees no cluster, it makes another authority each time. That must not replace the one in use.
immutable: true
data:
  {{- toYaml $data | nindent 2 }}
{{- end }}

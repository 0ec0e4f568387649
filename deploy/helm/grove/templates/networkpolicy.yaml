{{- if .Values.networkPolicy.enabled }}
{{- $egress := .Values.networkPolicy.egress }}
# Only members reach the ports between members: without TLS, any process that reaches them can speak for any session.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "grove.fullname" . }}
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  podSelector:
    matchLabels:
      {{- include "grove.selector" . | nindent 6 }}
  policyTypes: ["Ingress"{{ if $egress.enabled }}, "Egress"{{ end }}]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "grove.selector" . | nindent 14 }}
      ports:
        - protocol: TCP
          port: 4102
        - protocol: TCP
          port: 4103
    # Clients.
    - ports:
        - protocol: TCP
          port: 4101
        {{- range include "grove.ports" . | fromYaml }}
        - protocol: TCP
          port: {{ . }}
        {{- end }}
      {{- with .Values.networkPolicy.clients }}
      from:
        {{- toYaml . | nindent 8 }}
        - podSelector:
            matchExpressions:
              - key: app.kubernetes.io/name
                operator: In
                values: [{{ include "grove.fullname" $ | quote }}, {{ include "grove.fullname" $ }}-jobs]
      {{- end }}
    # Probes and Prometheus.
    {{- include "grove.adminIngress" . | nindent 4 }}
{{- if $egress.enabled }}
  egress:
    {{- include "grove.egress" . | nindent 4 }}
    {{- if or (include "grove.usesApi" .) .Values.tokens.kubernetes }}
    # The Kubernetes API. Most network plug-ins see the address and port behind its service.
    - ports:
        - {protocol: TCP, port: 443}
        - {protocol: TCP, port: 6443}
      {{- with $egress.apiServer }}
      to:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
---
# For the jobs, the test and the continuous backup.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "grove.fullname" . }}-jobs
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.partLabels" (list . "jobs") | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: {{ include "grove.fullname" . }}-jobs
  policyTypes: ["Egress"]
  egress:
    {{- include "grove.egress" . | nindent 4 }}
{{- end }}
{{- end }}

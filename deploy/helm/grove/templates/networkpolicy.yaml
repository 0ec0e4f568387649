{{- if .Values.networkPolicy.enabled }}
# Only members reach the ports between members: without TLS, any process that reaches them can speak for any session.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "grove.fullname" . }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  podSelector:
    matchLabels:
      {{- include "grove.selector" . | nindent 6 }}
  policyTypes: ["Ingress"]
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
    - ports:
        - protocol: TCP
          port: 9290
{{- end }}

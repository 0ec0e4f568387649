{{- if .Values.monitoring.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "grove.fullname" . }}
  labels:
    {{- merge (include "grove.labels" . | fromYaml) .Values.monitoring.labels | toYaml | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  selector:
    matchLabels:
      {{- include "grove.selector" . | nindent 6 }}
  endpoints:
    - port: admin
      path: /metrics
      relabelings:
        # The alerts find members that answer no scrape by the name of their job.
        - targetLabel: job
          replacement: {{ if contains "grove" (include "grove.fullname" .) }}{{ include "grove.fullname" . }}{{ else }}grove-{{ include "grove.fullname" . }}{{ end }}
{{- end }}
{{- if .Values.monitoring.alerts }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "grove.fullname" . }}
  labels:
    {{- merge (include "grove.labels" . | fromYaml) .Values.monitoring.labels | toYaml | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  {{- .Files.Get "alerts.yaml" | nindent 2 }}
{{- end }}
{{- if .Values.monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "grove.fullname" . }}-dashboard
  labels:
    {{- include "grove.labels" . | nindent 4 }}
    grafana_dashboard: "1"
  {{- include "grove.annotations" (list .) }}
data:
  grove.json: |
    {{- .Files.Get "dashboard.json" | nindent 4 }}
{{- end }}

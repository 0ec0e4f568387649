{{- $name := include "grove.fullname" . }}
{{- $job := contains "grove" $name | ternary $name (print "grove-" $name) }}
{{- if .Values.monitoring.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "grove.fullname" . }}
  namespace: {{ quote $.Release.Namespace }}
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
      {{- with .Values.monitoring.secret }}
      basicAuth:
        username: {name: {{ quote . }}, key: username}
        password: {name: {{ quote . }}, key: password}
      {{- end }}
      relabelings:
        # The alerts find members that answer no scrape by the name of their job.
        - targetLabel: job
          replacement: {{ $job }}
{{- end }}
{{- if .Values.monitoring.alerts }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "grove.fullname" . }}
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- merge (include "grove.labels" . | fromYaml) .Values.monitoring.labels | toYaml | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  {{- .Files.Get "alerts.yaml" | trimSuffix "\n" | nindent 2 }}
  {{- if .Values.monitoring.serviceMonitor }}
    - name: grove-release
      rules:
        - alert: GroveNotScraped
          # The rule above knows an ensemble only by its last three days. The chart knows that this one has to exist.
          expr: absent_over_time(up{job="{{ $job }}", namespace="{{ .Release.Namespace }}"}[3d])
          for: 10m
          labels:
            severity: critical
          annotations:
            summary: No member of {{ $job }} is scraped
            description: Prometheus has no target for any member of this release. The ensemble may be down, and no other alert can fire.
            runbook_url: docs/operate/runbook.md#grovenotscraped
        {{- if .Values.backup.continuous.enabled }}
        - alert: GroveContinuousBackupLags
          # A pod that has never started is no target.
          expr: absent(up{job="continuous-backup", namespace="{{ .Release.Namespace }}", ensemble="{{ $name }}"})
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: The continuous backup of {{ $name }} is not running
            description: The release enables a continuous backup, but Prometheus has no target for its pod.
            runbook_url: docs/operate/runbook.md#grovecontinuousbackuplags
        {{- end }}
  {{- end }}
{{- end }}
{{- if .Values.monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "grove.fullname" . }}-dashboard
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
    grafana_dashboard: "1"
  {{- include "grove.annotations" (list .) }}
data:
  grove.json: |
    {{- .Files.Get "dashboard.json" | nindent 4 }}
{{- end }}

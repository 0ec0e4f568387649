# Members mount this. It is no part of their pods, so that a new schedule of backups restarts none of them.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "grove.fullname" . }}-backup
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.partLabels" (list . "backup") | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
data:
  {{- if .Values.backup.schedule }}
  interval: {{ include "grove.backupInterval" . | quote }}
  {{- end }}
  paused: |
    {{- .Files.Get "scripts/paused.pl" | trimSuffix "\n" | nindent 4 }}
  restore: |
    {{- .Files.Get "scripts/restore.sh" | trimSuffix "\n" | nindent 4 }}

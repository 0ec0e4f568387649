{{- if .Values.backup.schedule }}
{{- if not .Values.backup.claim }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ include "grove.backupClaim" . }}
  labels:
    {{- include "grove.partLabels" (list . "backup") | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    {{- include "grove.commonAnnotations" . }}
spec:
  accessModes: [{{ .Values.backup.accessMode }}]
  {{- with include "grove.storageClassName" . }}
  {{ . }}
  {{- end }}
  resources:
    requests:
      storage: {{ .Values.backup.size }}
---
{{- end }}
apiVersion: {{ if semverCompare ">=1.21-0" .Capabilities.KubeVersion.Version }}batch/v1{{ else }}batch/v1beta1{{ end }}
kind: CronJob
metadata:
  name: {{ include "grove.fullname" . }}-backup
  labels:
    {{- include "grove.partLabels" (list . "backup") | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  schedule: {{ .Values.backup.schedule | quote }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: 7200
      template:
        {{- $kept := dict "name" "BACKUPS_KEPT" "value" (toString .Values.backup.kept) }}
        {{- $names := list (dict "name" "BACKUP_FOLDER" "value" "/backup") (dict "name" "BACKUP_NAME" "value" (include "grove.fullname" .)) }}
        {{- $job := dict "name" "backup" "script" "backup.sh" "claim" (include "grove.backupClaim" .) "env" (append $names $kept) }}
        {{- include "grove.commandPod" (list . $job (int .Values.replicas)) | nindent 8 }}
{{- end }}

{{- $now := include "grove.replicasNow" . | int }}
{{- $wanted := int .Values.replicas }}
{{- $few := min $now $wanted | int }}
{{- $joining := list }}
{{- range $i := untilStep 1 $wanted 1 }}
  {{- /* An upgrade ends the job of the one before, so this one takes over the pods that may still wait to be let in. */}}
  {{- if or (ge $i $now) (include "grove.isUnready" (list $ $i)) }}
    {{- $joining = append $joining (include "grove.memberAddress" (list $ $i)) }}
  {{- end }}
{{- end }}
{{- if and .Values.changeMembers $joining }}
# Lets new members in as soon as their pods run. No hook: `helm upgrade --wait` would wait for these pods first.
apiVersion: batch/v1
kind: Job
metadata:
  # A job can't be changed, so each upgrade has its own.
  name: {{ include "grove.fullname" . }}-join-{{ .Release.Revision }}
  labels:
    {{- include "grove.partLabels" (list . "jobs") | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  activeDeadlineSeconds: 3600
  template:
    {{- $job := dict "name" "join" "script" "join.sh" "env" (list (dict "name" "MEMBERS" "value" (join " " $joining))) }}
    {{- include "grove.commandPod" (list . $job $few) | nindent 4 }}
{{- end }}
{{- if and .Values.changeMembers (lt $wanted $now) }}
{{- $leaving := list }}
{{- range $i := untilStep (sub $now 1 | int) (sub $wanted 1 | int) -1 }}
{{- $leaving = append $leaving (printf "%s-%d" (include "grove.fullname" $) $i) }}
{{- end }}
---
# Members leave before their pods do. When one can't, the upgrade ends here and has changed nothing else.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "grove.fullname" . }}-leave
  labels:
    {{- include "grove.partLabels" (list . "jobs") | nindent 4 }}
  annotations:
    helm.sh/hook: pre-upgrade
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
    {{- include "grove.commonAnnotations" . }}
spec:
  backoffLimit: 2
  activeDeadlineSeconds: 240
  template:
    {{- $job := dict "name" "leave" "script" "leave.sh" "env" (list (dict "name" "MEMBERS" "value" (join " " $leaving))) }}
    {{- include "grove.commandPod" (list . $job $few) | nindent 4 }}
{{- end }}

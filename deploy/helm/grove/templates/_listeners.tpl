{{/*
Listeners have the labels of the members and one more. So they share the headless service, and with it the names in the
certificate, which may have been made before there were any.
*/}}

{{/* The name of their StatefulSet and service; empty without listeners. */}}
{{- define "grove.listeners" -}}
{{ if .Values.listeners.enabled }}{{ include "grove.fullname" . }}-listeners{{ end }}
{{- end }}

{{- define "grove.listenerSelector" -}}
{{ include "grove.selector" . }}
grove.io/listener: "true"
{{- end }}

{{/* A label selector for only one kind of members: call with the root and whether that is the listeners. */}}
{{- define "grove.kindSelector" -}}
{{- $root := index . 0 -}}
matchLabels:
  {{- include (index . 1 | ternary "grove.listenerSelector" "grove.selector") $root | nindent 2 }}
{{- if and (include "grove.listeners" $root) (not (index . 1)) }}
matchExpressions:
  - key: grove.io/listener
    operator: DoesNotExist
{{- end }}
{{- end }}

{{- define "grove.checkListeners" -}}
{{- $name := include "grove.fullname" . -}}
{{- if include "grove.listeners" . -}}
  {{- if not .Values.changeMembers -}}
    {{- fail "Listeners need the Kubernetes API to join and leave automatically: set changeMembers to true." -}}
  {{- else if gt (len $name) 42 -}}
    {{- fail (printf "The name %s is too long for listeners: Kubernetes appends suffixes to it, so use at most 42 characters." $name) -}}
  {{- else if or (hasKey .Values.podLabels "grove.io/listener") (hasKey .Values.commonLabels "grove.io/listener") -}}
    {{- fail "podLabels or commonLabels has grove.io/listener, which the chart itself sets: remove it." -}}
  {{- end -}}
{{- else if .Values.checkCluster -}}
  {{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace (print $name "-listeners") | default dict -}}
  {{- $pods := add (dig "spec" "replicas" 0 $set) (dig "status" "replicas" 0 $set) -}}
  {{- if and $pods (eq (dig "spec" "serviceName" "" $set) (print $name "-members")) -}}
    {{- fail "listeners.enabled is false, but listeners still have pods, and would stay in the member list. First set listeners.replicas to 0, and wait until `grove members list` shows none." -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* Not empty when clients can authenticate, whether by a value of the chart, a setting or an environment variable. */}}
{{- define "grove.authenticates" -}}
{{- $v := .Values -}}
{{- $certificates := and $v.tls.enabled $v.tls.clients (ne $v.tls.clientCertificates "none") -}}
{{- if or $v.superuser.secret $v.tokens.kubernetes (include "grove.issuers" .) $certificates -}}yes{{- end -}}
{{- range $key := list "super.digest" "jwt.issuers.file" "jwt.kubernetes" "sasl.jaas.file" "authentication.required" -}}
  {{- if get $v.settings $key -}}yes{{- end -}}
  {{- range $v.extraEnv -}}{{- if eq .name (print "GROVE_" ($key | upper | replace "." "_")) -}}yes{{- end -}}{{- end -}}
{{- end -}}
{{- end }}

{{/*
The path that a new ensemble closes before it serves any client. Existing and restored ensembles ignore it, so it is
safe where the chart can't tell an installation from an upgrade. With a policy, nothing is open until it is applied.
*/}}
{{- define "grove.bootstrapPath" -}}
{{- if not (hasKey .Values.settings "bootstrap.closed.path") -}}
{{ if .Values.policy }}/{{ else if include "grove.authenticates" . }}/zookeeper{{ end }}
{{- end -}}
{{- end }}

{{/* Not empty when the chart sees the cluster, and the members will start without data. */}}
{{- define "grove.isNew" -}}
{{- if and .Values.checkCluster (not .Values.restore.from) (not (include "grove.claims" . | fromJsonArray)) -}}
{{- if not (lookup "apps/v1" "StatefulSet" .Release.Namespace (include "grove.fullname" .)) }}{{ include "grove.seesCluster" . }}{{ end -}}
{{- end -}}
{{- end }}

{{- define "grove.checkPolicy" -}}
{{- $v := .Values -}}
{{- with $v.policy -}}
  {{- if hasKey . "access" -}}
    {{- fail "policy has the key access: put the contents of access directly below policy." -}}
  {{- else if not $v.superuser.secret -}}
    {{- fail "policy needs superuser.secret, because a job applies it as the superuser. See \"Secure setup\" in the chart's README." -}}
  {{- else if not (regexMatch "\"/(zookeeper)?\"" (toJson .closed)) -}}
    {{- fail "policy.closed must contain / (recommended) or /zookeeper. Otherwise the policy names no administrator." -}}
  {{- else if gt (len (toPrettyJson .)) 120000 -}}
    {{- fail "policy is larger than 120 kB, which does not fit into its job: apply it with `grove apply` instead." -}}
  {{- end -}}
{{- end -}}
{{- if and (include "grove.bootstrapPath" .) (not $v.superuser.secret) -}}
  {{- if include "grove.isNew" . -}}
    {{- fail "A new ensemble with authentication needs superuser.secret: it starts with the superuser as its only administrator. See \"Secure setup\" in the chart's README." -}}
  {{- end -}}
{{- end -}}
{{- end }}

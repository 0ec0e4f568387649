{{/*
The name of the ensemble's objects. As a dependency, the chart adds its own name or alias to that of the release, also
where both are the same. A hash keeps long names apart.
*/}}
{{- define "grove.fullname" -}}
{{- $v := .Values -}}
{{- if $v.fullnameOverride -}}
  {{- include "grove.withRelease" (list . $v.fullnameOverride) -}}
{{- else if or $v.nameOverride (not .Chart.IsRoot) -}}
  {{- $name := printf "%s-%s" .Release.Name ($v.nameOverride | default .Chart.Name) -}}
  {{- $plain := regexReplaceAll "[._]" (lower $name) "-" -}}
  {{- if gt (len $plain) 45 -}}
    {{- printf "%s-%s" (trunc 36 $plain | trimAll "-") (sha256sum $name | trunc 8) -}}
  {{- else -}}
    {{- $plain -}}
  {{- end -}}
{{- else -}}
  {{- .Release.Name -}}
{{- end -}}
{{- end }}

{{/* A name from the values, which can't know that of the release: call with the root and the name. */}}
{{- define "grove.withRelease" -}}
{{ regexReplaceAllLiteral "[{]{2}-? *[.]Release[.]Name *-?[}]{2}" (index . 1) (index . 0).Release.Name }}
{{- end }}

{{/*
The labels that select the members. Kubernetes does not let them change, so an ensemble with the name of its release
has only the first. The second is one that no pod of another chart has.
*/}}
{{- define "grove.selector" -}}
{{- $name := include "grove.fullname" . -}}
{{- $labels := dict "app.kubernetes.io/name" $name -}}
{{- if ne $name .Release.Name -}}{{- $_ := set $labels "grove.io/ensemble" $name -}}{{- end -}}
{{ toYaml $labels }}
{{- end }}

{{/* The labels of the members, and of the objects that serve them. */}}
{{- define "grove.labels" -}}
{{ merge (include "grove.selector" . | fromYaml) (include "grove.texts" .Values.commonLabels | fromYaml) | toYaml }}
{{- end }}

{{/* The labels of what must not be taken for a member: call with the root and a word such as jobs. */}}
{{- define "grove.partLabels" -}}
{{- $root := index . 0 -}}
{{- $name := printf "%s-%s" (include "grove.fullname" $root) (index . 1) -}}
{{ merge (dict "app.kubernetes.io/name" $name) (include "grove.texts" $root.Values.commonLabels | fromYaml) | toYaml }}
{{- end }}

{{/* The key annotations of an object's metadata, unless it is empty: call with the root and any further annotations. */}}
{{- define "grove.annotations" -}}
{{- $all := dict -}}
{{- range append (rest .) (index . 0).Values.commonAnnotations -}}
  {{- $all = merge $all (include "grove.texts" . | fromYaml) -}}
{{- end -}}
{{- with $all }}
  annotations:
    {{- toYaml . | nindent 4 }}
{{- end -}}
{{- end }}

{{/* The labels and annotations of a claim that outlasts the release: call with the root and a word such as backup. */}}
{{- define "grove.backupClaimMetadata" -}}
{{- $root := index . 0 -}}
{{- $labels := include "grove.texts" $root.Values.storage.labels | fromYaml -}}
{{- $kept := dict "helm.sh/resource-policy" "keep" "argocd.argoproj.io/sync-options" "Prune=false,Delete=false" }}
  labels:
    {{- merge $labels (include "grove.partLabels" . | fromYaml) | toYaml | nindent 4 }}
  {{- include "grove.annotations" (list $root $kept $root.Values.storage.annotations) }}
{{- end }}

{{/* A map of the user with each value as text, as Kubernetes wants labels and annotations. null takes a key back. */}}
{{- define "grove.texts" -}}
{{- $texts := dict -}}
{{- range $key, $value := . -}}
  {{- if not (kindIs "invalid" $value) -}}{{- $_ := set $texts $key (include "grove.text" $value) -}}{{- end -}}
{{- end -}}
{{ toYaml $texts }}
{{- end }}

{{/* A value as text. Helm would write the number 1000000 as 1e+06. */}}
{{- define "grove.text" -}}
{{ if and (kindIs "float64" .) (eq (float64 .) (floor .)) }}{{ int64 . }}{{ else }}{{ . }}{{ end }}
{{- end }}

{{/* The host name of a member, without its number: call with the root and the number. */}}
{{- define "grove.member" -}}
{{- $name := include "grove.fullname" (index . 0) -}}
{{ $name }}-{{ index . 1 }}.{{ $name }}-members.$(POD_NAMESPACE).svc
{{- end }}

{{/* Not empty when the StatefulSet exists, and the pod of a member is missing or not ready: call with the root and the number. */}}
{{- define "grove.isUnready" -}}
{{- $root := index . 0 -}}
{{- if $root.Values.checkCluster -}}
{{- if lookup "apps/v1" "StatefulSet" $root.Release.Namespace (include "grove.fullname" $root) -}}
{{- $pod := lookup "v1" "Pod" $root.Release.Namespace (printf "%s-%d" (include "grove.fullname" $root) (index . 1)) -}}
{{- $isReady := false -}}
{{- range dig "status" "containerStatuses" list $pod -}}{{- $isReady = or $isReady (and (eq .name "grove") .ready) -}}{{- end -}}
{{- if not $isReady }}yes{{ end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* A member as in the setting members: call with the root and the number. */}}
{{- define "grove.memberAddress" -}}
{{ include "grove.fullname" (index . 0) }}-{{ index . 1 }}={{ include "grove.member" . }}:4101:4102:4103
{{- end }}

{{/* The setting members. */}}
{{- define "grove.members" -}}
{{- $members := list -}}
{{- range $i := until (int .Values.replicas) -}}
{{- $members = append $members (include "grove.memberAddress" (list $ $i)) -}}
{{- end -}}
{{ join "," $members }}
{{- end }}

{{/* Where commands reach the members: call with the root and their number. */}}
{{- define "grove.servers" -}}
{{- $root := index . 0 -}}
{{- $servers := list -}}
{{- range $i := until (index . 1) -}}
{{- $servers = append $servers (printf "%s:4101" (include "grove.member" (list $root $i))) -}}
{{- end -}}
{{ join "," $servers }}
{{- end }}

{{/* The names in the certificate besides tls.hosts, separated by commas: call with the root and the namespace. */}}
{{- define "grove.ownHosts" -}}
{{- $root := index . 0 -}}
{{- $namespace := index . 1 -}}
{{- $name := include "grove.fullname" $root -}}
{{- $members := printf "*.%s-members.%s.svc" $name $namespace -}}
{{- $names := list $members (printf "%s.%s" $members $root.Values.clusterDomain) -}}
{{- range $service := compact (list $name (include "grove.listeners" $root)) -}}
  {{- $long := printf "%s.%s" $service $namespace -}}
  {{- $names = concat $names (list $service $long (print $long ".svc") (printf "%s.svc.%s" $long $root.Values.clusterDomain)) -}}
  {{- if eq $service $name -}}{{- $names = append $names "localhost" -}}{{- end -}}
{{- end -}}
{{- join "," $names -}}
{{- end }}

{{/* Not empty when the pods make the certificate. */}}
{{- define "grove.ownsCertificate" -}}
{{ if and .Values.tls.enabled (not .Values.tls.issuer) (not .Values.tls.secret) }}yes{{ end }}
{{- end }}

{{/* Not empty when the pods have a token for the API of Kubernetes. */}}
{{- define "grove.usesApi" -}}
{{ if or .Values.rbac.create .Values.changeMembers (include "grove.ownsCertificate" .) }}yes{{ end }}
{{- end }}

{{/* Not empty when the pods copy ca.crt into the ConfigMap for applications. */}}
{{- define "grove.publishesAuthority" -}}
{{ if and .Values.tls.enabled (or .Values.changeMembers (include "grove.ownsCertificate" .)) }}yes{{ end }}
{{- end }}

{{/* The secret with the certificate; empty without TLS. */}}
{{- define "grove.tlsSecret" -}}
{{- if .Values.tls.enabled -}}
{{- $generation := int .Values.tls.generation -}}
{{- /* Never new content under an old name: the kubelet keeps an immutable secret while any pod of its node mounts it. */ -}}
{{- $own := gt $generation 1 | ternary (printf "certificate-%d" $generation) "certificate" -}}
{{ .Values.tls.secret | default (printf "%s-%s" (include "grove.fullname" .) (ternary $own "tls" (empty .Values.tls.issuer))) }}
{{- end -}}
{{- end }}

{{- define "grove.serviceAccount" -}}
{{ .Values.serviceAccount.name | default (include "grove.fullname" .) }}
{{- end }}

{{- define "grove.backupClaim" -}}
{{ .Values.backup.claim | default (printf "%s-backup" (include "grove.fullname" .)) }}
{{- end }}

{{/* The two parts of restore.from; empty without it. */}}
{{- define "grove.restoreClaim" -}}
{{ regexFind "^[^/]*" .Values.restore.from }}
{{- end }}

{{- define "grove.restoreFile" -}}
{{ regexReplaceAll "^[^/]*/" .Values.restore.from "" }}
{{- end }}

{{/* How commands connect where clients use TLS; they show the certificate of the members. */}}
{{- define "grove.clientTls" -}}
{{- if and .Values.tls.enabled .Values.tls.clients -}}
- name: GROVE_TLS_CA
  value: /etc/grove-tls/ca.crt
{{- if ne .Values.tls.clientCertificates "none" }}
- name: GROVE_TLS_CERT
  value: /etc/grove-tls/tls.crt
- name: GROVE_TLS_KEY
  value: /etc/grove-tls/tls.key
{{- end }}
{{- end -}}
{{- end }}

{{/*
Not empty when the values protect the client port, but turn mTLS between members off. A member starts like that only if
its settings say so. Other values leave the setting out, so that the plain manifests do not make this choice for anyone.
*/}}
{{- define "grove.declinesMemberTls" -}}
{{- $v := .Values -}}
{{- if $v.tls.enabled -}}
  {{- if eq $v.tls.members "plain" -}}yes{{- end -}}
{{- else if or (include "grove.authenticates" .) (get $v.settings "bootstrap.closed.path") -}}
  yes
{{- end -}}
{{- end }}

{{/* The file grove.properties. */}}
{{- define "grove.settings" -}}
# Settings that all members share; docs/reference/configuration.md has every key. Ids and addresses of the members
# come from the environment of the StatefulSet.
cluster={{ .Values.cluster | default (include "grove.fullname" .) }}
data=/var/lib/grove/data
listen.host=0.0.0.0
admin.port=9290
{{- if kindIs "invalid" (index .Values.settings "replace.lost.members") }}
# A member whose volume was lost is filled by the others, and gets its vote back.
replace.lost.members=true
{{- end }}
{{- if .Values.zookeeper.port }}
zookeeper.port={{ .Values.zookeeper.port }}
{{- end }}
{{- range $key, $port := dict "zookeeper.secure.port" .Values.zookeeper.securePort "console.port" .Values.console.port }}
{{- if and $port (not (hasKey $.Values.settings $key)) }}
{{ $key }}={{ $port }}
{{- end }}
{{- end }}
{{- if and (include "grove.ports" . | fromYaml).console (kindIs "invalid" (index .Values.settings "console.host")) }}
{{- $name := printf "%s-console" (include "grove.fullname" .) }}
{{- $long := printf "%s.%s" $name .Release.Namespace }}
console.host={{ $name }},{{ $long }},{{ $long }}.svc,{{ $long }}.svc.{{ .Values.clusterDomain }}
{{- end }}
{{- if .Values.tls.enabled }}
{{- if .Values.tls.clients }}
client.tls.certificate.file=/etc/grove-tls/tls.crt
client.tls.key.file=/etc/grove-tls/tls.key
client.tls.client.auth={{ .Values.tls.clientCertificates }}
{{- if ne .Values.tls.clientCertificates "none" }}
client.tls.trust.file=/etc/grove-tls/ca.crt
{{- end }}
{{- end }}
{{- if ne .Values.tls.members "plain" }}
peer.tls.mode={{ .Values.tls.members }}
peer.tls.certificate.file=/etc/grove-tls/tls.crt
peer.tls.key.file=/etc/grove-tls/tls.key
peer.tls.trust.file=/etc/grove-tls/ca.crt
{{- if not (or (get .Values.settings "election.timeout.min") (get .Values.settings "election.timeout.max")) }}
# An election needs new handshakes. On a busy node they take so long that it would have to be repeated.
election.timeout.min=1s
election.timeout.max=2s
{{- end }}
{{- end }}
{{- end }}
{{- if include "grove.declinesMemberTls" . }}
peer.tls.mode=off
{{- end }}
{{- if .Values.authentication.required }}
authentication.required=true
{{- end }}
{{- if .Values.tokens.kubernetes }}
jwt.kubernetes=true
{{- end }}
{{- if include "grove.issuers" . }}
jwt.issuers.file=/etc/grove/issuers.properties
{{- end }}
{{- if .Values.restore.from }}
restore.file=/restore/{{ include "grove.restoreFile" . }}
{{- end }}
{{- range $key, $value := .Values.settings }}
{{- /* An empty bootstrap.closed.path only turns off the chart's default; a member would reject it. */}}
{{- if or $value (ne $key "bootstrap.closed.path") }}
{{ $key }}={{ include "grove.text" $value }}
{{- end }}
{{- end }}
{{- end }}

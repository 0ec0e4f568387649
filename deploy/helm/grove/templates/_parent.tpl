{{/*
For a chart that has this one as a dependency. It calls these, and grove.fullname, with .Subcharts.grove. Host names end
with .svc: every certificate of the members has these names, and they resolve in every cluster domain.
*/}}

{{/* The name of the ConfigMap with the connection strings. */}}
{{- define "grove.connection" -}}
{{ include "grove.fullname" . }}-connection
{{- end }}

{{/* Its content. */}}
{{- define "grove.connectionStrings" -}}
{{- $name := include "grove.fullname" . -}}
{{- $ports := include "grove.ports" . | fromYaml -}}
{{- $strings := dict -}}
{{- range $key, $port := dict "GROVE_SERVERS" 4101 "ZOOKEEPER_SERVERS" $ports.zookeeper "ZOOKEEPER_TLS_SERVERS" (get $ports "zookeeper-tls") -}}
  {{- if $port -}}
    {{- $members := list -}}
    {{- range $i := until (int $.Values.replicas) -}}
      {{- /* The permanent addresses are in no certificate. */ -}}
      {{- $host := printf "%s-%d%s" $name $i (eq $key "ZOOKEEPER_SERVERS" | ternary "-peer" (printf ".%s-members" $name)) -}}
      {{- $members = append $members (printf "%s.%s.svc:%v" $host $.Release.Namespace $port) -}}
    {{- end -}}
    {{- $_ := set $strings $key (printf "%s.%s.svc:%v" $name $.Release.Namespace $port) -}}
    {{- $_ := set $strings (printf "%s_BY_MEMBER" $key) (join "," $members) -}}
  {{- end -}}
{{- end -}}
{{ toYaml $strings }}
{{- end }}

{{- define "grove.serviceAddress" -}}
{{ (include "grove.connectionStrings" . | fromYaml).GROVE_SERVERS }}
{{- end }}

{{- define "grove.zookeeperAddress" -}}
{{ required "Grove has no port for ZooKeeper clients: set zookeeper.port to 2181 in its values." (include "grove.connectionStrings" . | fromYaml).ZOOKEEPER_SERVERS }}
{{- end }}

{{/* The source of a volume with the file ca.crt, and without the members' key, wherever the certificate comes from. */}}
{{- define "grove.authorityVolume" -}}
secret:
  secretName: {{ required "Grove has no CA certificate, because tls.enabled is false in its values." (include "grove.tlsSecret" .) | quote }}
  items:
    - key: ca.crt
      path: ca.crt
{{- end }}

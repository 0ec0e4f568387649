{{/* The members' file of issuers; empty if there are none. An upgrade takes an issuer back by null. */}}
{{- define "grove.issuers" -}}
{{- $keys := dict "issuer" "issuer" "audience" "audience" "keys" "keys" "trustFile" "trust.file" "subjectClaim" "subject.claim" "groupsClaim" "groups.claim" -}}
{{- $lines := list -}}
{{- range $name, $issuer := .Values.tokens.issuers -}}
  {{- range $key, $value := $issuer -}}
    {{- $lines = append $lines (printf "%s.%s=%s" $name (get $keys $key) (replace "\\" "\\\\" $value)) -}}
  {{- end -}}
{{- end -}}
{{ join "\n" $lines }}
{{- end }}

{{- define "grove.checkAuthentication" -}}
{{- $v := .Values -}}
{{- if and $v.authentication.required (not $v.superuser.secret) -}}
  {{- fail "authentication.required needs superuser.secret: backups, helm test and commands in the pods authenticate with it. See \"Secure setup\" in the chart's README." -}}
{{- end -}}
{{- if and (include "grove.issuers" .) (index $v.settings "jwt.issuers.file") -}}
  {{- fail "tokens.issuers and jwt.issuers.file in settings are mutually exclusive: members read only one issuers file." -}}
{{- end -}}
{{- range $name, $issuer := $v.tokens.issuers -}}
  {{- if not (regexMatch "^[-_.A-Za-z0-9]{1,63}$" $name) -}}
    {{- fail (printf "tokens.issuers has %q: an issuer name consists of up to 63 letters, digits, '.', '-' and '_'." $name) -}}
  {{- end -}}
  {{- if and $issuer (eq $name "k8s") $v.tokens.kubernetes -}}
    {{- fail "tokens.issuers has k8s, but tokens.kubernetes takes that name: rename the issuer." -}}
  {{- end -}}
  {{- if and $issuer (not $issuer.keys) (not (regexMatch `^(https://|http://(localhost|127\.[0-9.]+|\[::1\])([:/]|$))` $issuer.issuer)) -}}
    {{- fail (printf "tokens.issuers.%s.issuer must begin with https://, unless the issuer has the value keys." $name) -}}
  {{- end -}}
{{- end -}}
{{- end }}

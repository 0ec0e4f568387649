{{/* The ingress rule for port 9290. Kubernetes always admits the probes of a pod's node. */}}
{{- define "grove.adminIngress" -}}
- ports:
    - protocol: TCP
      port: 9290
  {{- with .Values.networkPolicy.admin }}
  from:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}

{{/* The egress rules that members and jobs share. */}}
{{- define "grove.egress" -}}
# DNS. OpenShift's name server listens on 5353.
- ports:
    {{- range list 53 5353 }}
    - {protocol: UDP, port: {{ . }}}
    - {protocol: TCP, port: {{ . }}}
    {{- end }}
# The members.
- to:
    - podSelector:
        matchLabels:
          {{- include "grove.selector" . | nindent 10 }}
{{- with .Values.networkPolicy.egress.extra }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- $listeners := include "grove.listeners" . -}}
# A drain takes one member at a time, so that the others keep a majority.
{{- range $name := compact (list (include "grove.fullname" .) $listeners) }}
{{- if eq $name $listeners }}
---
# Listeners have a budget of their own, so that none of them holds up the eviction of a voter.
{{- end }}
apiVersion: {{ if semverCompare ">=1.21-0" $.Capabilities.KubeVersion.Version }}policy/v1{{ else }}policy/v1beta1{{ end }}
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.labels" $ | nindent 4 }}
  {{- include "grove.annotations" (list $) }}
spec:
  maxUnavailable: 1
  selector:
    {{- include "grove.kindSelector" (list $ (eq $name $listeners)) | nindent 4 }}
{{- end }}

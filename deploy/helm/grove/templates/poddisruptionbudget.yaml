# A drain takes one member at a time, so that the others keep a majority.
apiVersion: {{ if semverCompare ">=1.21-0" .Capabilities.KubeVersion.Version }}policy/v1{{ else }}policy/v1beta1{{ end }}
kind: PodDisruptionBudget
metadata:
  name: {{ include "grove.fullname" . }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "grove.selector" . | nindent 6 }}

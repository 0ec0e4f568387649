{{- if .Values.rbac.create }}
{{- $name := include "grove.fullname" . }}
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
  # Of the namespace of this binding.
  - kind: ServiceAccount
    name: {{ include "grove.serviceAccount" . }}
{{- end }}

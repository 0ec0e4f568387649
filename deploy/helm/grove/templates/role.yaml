{{- if .Values.rbac.create }}
{{- $name := include "grove.fullname" . }}
# All that members may do with the API of Kubernetes.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
rules:
  {{- if .Values.changeMembers }}
  - apiGroups: ["apps"]
    resources: ["statefulsets/scale"]
    resourceNames: [{{ quote $name }}{{ with include "grove.listeners" . }}, {{ quote . }}{{ end }}]
    verbs: ["get"]
  {{- end }}
  {{- if include "grove.ownsCertificate" . }}
  - apiGroups: [""]
    resources: ["secrets"]
    resourceNames: [{{ include "grove.tlsSecret" . | quote }}]
    verbs: ["get", "patch"]
  {{- end }}
  {{- if include "grove.publishesAuthority" . }}
  - apiGroups: [""]
    resources: ["configmaps"]
    resourceNames: [{{ include "grove.connection" . | quote }}]
    verbs: ["patch"]
  {{- end }}
  - apiGroups: [""]
    resources: ["configmaps"]
    resourceNames: [{{ print $name "-initialized" | quote }}]
    verbs: ["patch"]
{{- end }}

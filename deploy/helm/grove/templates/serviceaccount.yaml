{{- if .Values.serviceAccount.create }}
# Only the container of the member gets a token, and only where there is a role for it.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "grove.serviceAccount" . }}
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- include "grove.annotations" (list . .Values.serviceAccount.annotations) }}
automountServiceAccountToken: false
{{- end }}

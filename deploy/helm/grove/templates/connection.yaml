# For applications: where the ensemble is. Its keys fit envFrom.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "grove.connection" . }}
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
data:
  {{- include "grove.connectionStrings" . | nindent 2 }}

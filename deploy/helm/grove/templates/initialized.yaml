# The first pods add the key `initialized`. From then on, pods with empty volumes wait instead of creating an ensemble.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "grove.fullname" . }}-initialized
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- include "grove.annotations" (list .) }}

# Members never talk to the Kubernetes API.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "grove.fullname" . }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
automountServiceAccountToken: false

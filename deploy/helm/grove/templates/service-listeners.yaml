{{- with include "grove.listeners" . }}
# For clients: any listener that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ . }}
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.partLabels" (list $ "listeners") | nindent 4 }}
  {{- include "grove.annotations" (list $) }}
spec:
  selector:
    {{- include "grove.listenerSelector" $ | nindent 4 }}
  ports:
    - name: client
      protocol: TCP
      port: 4101
      targetPort: client
    {{- include "grove.servicePorts" (omit (include "grove.ports" $ | fromYaml) "console") }}
{{- end }}

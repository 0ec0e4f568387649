{{- $ports := include "grove.ports" . | fromYaml }}
{{- if $ports.console }}
# A login counts at one member, so a browser has to stay with it.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "grove.fullname" . }}-console
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.partLabels" (list . "console") | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  sessionAffinity: ClientIP
  selector:
    {{- include "grove.selector" . | nindent 4 }}
  ports:
    {{- include "grove.servicePorts" (pick $ports "console") }}
{{- end }}
{{- if .Values.zookeeper.serviceName }}
---
# The name under which applications knew ZooKeeper.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "grove.withRelease" (list . .Values.zookeeper.serviceName) | quote }}
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.partLabels" (list . "zookeeper") | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  selector:
    {{- include "grove.selector" . | nindent 4 }}
  ports:
    {{- include "grove.servicePorts" (omit $ports "console") }}
{{- end }}

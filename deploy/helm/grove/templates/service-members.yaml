# Gives each member a stable name: {{ include "grove.fullname" . }}-0.{{ include "grove.fullname" . }}-members and so on. Also while it is not ready: members find
# each other by these names in order to become ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "grove.fullname" . }}-members
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- include "grove.annotations" (list .) }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "grove.selector" . | nindent 4 }}
  ports:
    - name: client
      protocol: TCP
      port: 4101
      targetPort: client
    - name: peer
      protocol: TCP
      port: 4102
      targetPort: peer
    - name: raft
      protocol: TCP
      port: 4103
      targetPort: raft
    - name: admin
      protocol: TCP
      port: 9290
      targetPort: admin
    {{- include "grove.servicePorts" (include "grove.ports" . | fromYaml) }}

{{- $name := include "grove.fullname" . }}
{{- /* For the largest ensemble: a pod that has to go is needed until its member is removed. */}}
{{- $pods := list }}
{{- range until 5 }}{{ $pods = append $pods (printf "%s-%d" $name .) }}{{ end }}
{{- with $listeners := include "grove.listeners" . }}
  {{- range until (int $.Values.listeners.replicas) }}{{ $pods = append $pods (printf "%s-%d" $listeners .) }}{{ end }}
{{- end }}
{{- range $pod := $pods }}
---
# A permanent address by which the other members reach {{ $pod }}. The name server keeps the old address of a pod
# for up to 30 s, and members that all have restarted would not find each other meanwhile.
apiVersion: v1
kind: Service
metadata:
  name: {{ $pod }}-peer
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.labels" $ | nindent 4 }}
  {{- include "grove.annotations" (list $) }}
spec:
  publishNotReadyAddresses: true
  selector:
    {{- include "grove.selector" $ | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ $pod }}
  ports:
    - name: peer
      protocol: TCP
      port: 4102
      targetPort: peer
    - name: raft
      protocol: TCP
      port: 4103
      targetPort: raft
    {{- /* ZooKeeper's clients give up their sessions before an old address is forgotten. */}}
    {{- include "grove.servicePorts" (pick (include "grove.ports" $ | fromYaml) "zookeeper") }}
{{- end }}

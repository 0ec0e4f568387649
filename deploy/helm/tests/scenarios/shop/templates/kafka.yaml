{{- $security := dict "allowPrivilegeEscalation" false "capabilities" (dict "drop" (list "ALL")) | toJson }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ .Release.Name }}
  selector:
    matchLabels: {app.kubernetes.io/name: shop}
  template:
    metadata:
      labels: {app.kubernetes.io/name: shop}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1001, fsGroup: 1001, seccompProfile: {type: RuntimeDefault}}
      initContainers:
        - name: wait-for-zookeeper
          image: {{ .Values.global.image }}
          command:
            - /bin/bash
            - -c
            - |
              ask() (exec 3<>/dev/tcp/{{ .Release.Name }}-zookeeper/2181 && echo "$1" >&3 && timeout 5 cat <&3)
              until [[ "$(ask ruok)" == imok && "$(ask srvr)" == *Mode:* ]]; do sleep 1; done
          securityContext: {{ $security }}
      containers:
        - name: kafka
          image: {{ .Values.global.image }}
          command:
            - /bin/bash
            - -fc
            - |
              printf '%s\n' broker.id=1 listeners=PLAINTEXT://:9092 advertised.listeners=PLAINTEXT://localhost:9092 \
                log.dirs=/data/log log.cleaner.enable=false zookeeper.connect={{ .Release.Name }}-zookeeper:2181 >/data/properties
              exec {{ .Values.global.java }} kafka.Kafka /data/properties
          resources: {requests: {cpu: 100m}}
          readinessProbe:
            tcpSocket: {port: 9092}
            periodSeconds: 2
          securityContext: {{ $security }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: jars, mountPath: /jars}
      volumes:
        - name: jars
          persistentVolumeClaim: {claimName: jars, readOnly: true}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}

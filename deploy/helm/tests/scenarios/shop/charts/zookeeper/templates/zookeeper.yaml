{{- $labels := dict "app.kubernetes.io/name" "zookeeper" "app.kubernetes.io/instance" .Release.Name | toJson }}
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-zookeeper
spec:
  selector: {{ $labels }}
  ports:
    - {name: tcp-client, port: 2181, targetPort: client}
    - {name: tcp-follower, port: 2888, targetPort: follower}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}-zookeeper
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ .Release.Name }}-zookeeper-headless
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 1001, fsGroup: 1001, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: zookeeper
          image: {{ .Values.global.image }}
          command:
            - /bin/bash
            - -fc
            - >-
              exec {{ .Values.global.java }} -Dzookeeper.admin.enableServer=false -Dzookeeper.4lw.commands.whitelist=ruok,srvr
              org.apache.zookeeper.server.ZooKeeperServerMain 2181 /bitnami/zookeeper/data
          resources: {requests: {cpu: 50m}}
          ports:
            - {name: client, containerPort: 2181}
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: data, mountPath: /bitnami/zookeeper}
            - {name: jars, mountPath: /jars}
      volumes:
        - name: jars
          persistentVolumeClaim: {claimName: jars, readOnly: true}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}

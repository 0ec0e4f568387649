# The scenario copies the jars through this pod, so that the cluster needs no other image than Grove's.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: jars}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: jars}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 1001, fsGroup: 1001, seccompProfile: {type: RuntimeDefault}}
  containers:
    - name: jars
      image: YOUR_REGISTRY/grove:VERSION
      command: [/bin/sleep, infinity]
      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumeMounts: [{name: jars, mountPath: /jars}]
  volumes:
    - name: jars
      persistentVolumeClaim: {claimName: jars}

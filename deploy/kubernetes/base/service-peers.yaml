# Rendered by deploy/helm/render from the chart in deploy/helm/grove: change that.
# A permanent address by which the other members reach grove-0. The name server keeps the old address of a pod
# for up to 30 s, and members that all have restarted would not find each other meanwhile.
apiVersion: v1
kind: Service
metadata:
  name: grove-0-peer
  labels:
    app.kubernetes.io/name: grove
spec:
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: grove
    statefulset.kubernetes.io/pod-name: grove-0
  ports:
    - name: peer
      protocol: TCP
      port: 4102
      targetPort: peer
    - name: raft
      protocol: TCP
      port: 4103
      targetPort: raft
---
# A permanent address by which the other members reach grove-1. The name server keeps the old address of a pod
# for up to 30 s, and members that all have restarted would not find each other meanwhile.
apiVersion: v1
kind: Service
metadata:
  name: grove-1-peer
  labels:
    app.kubernetes.io/name: grove
spec:
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: grove
    statefulset.kubernetes.io/pod-name: grove-1
  ports:
    - name: peer
      protocol: TCP
      port: 4102
      targetPort: peer
    - name: raft
      protocol: TCP
      port: 4103
      targetPort: raft
---
# A permanent address by which the other members reach grove-2. The name server keeps the old address of a pod
# for up to 30 s, and members that all have restarted would not find each other meanwhile.
apiVersion: v1
kind: Service
metadata:
  name: grove-2-peer
  labels:
    app.kubernetes.io/name: grove
spec:
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: grove
    statefulset.kubernetes.io/pod-name: grove-2
  ports:
    - name: peer
      protocol: TCP
      port: 4102
      targetPort: peer
    - name: raft
      protocol: TCP
      port: 4103
      targetPort: raft
---
# A permanent address by which the other members reach grove-3. The name server keeps the old address of a pod
# for up to 30 s, and members that all have restarted would not find each other meanwhile.
apiVersion: v1
kind: Service
metadata:
  name: grove-3-peer
  labels:
    app.kubernetes.io/name: grove
spec:
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: grove
    statefulset.kubernetes.io/pod-name: grove-3
  ports:
    - name: peer
      protocol: TCP
      port: 4102
      targetPort: peer
    - name: raft
      protocol: TCP
      port: 4103
      targetPort: raft
---
# A permanent address by which the other members reach grove-4. The name server keeps the old address of a pod
# for up to 30 s, and members that all have restarted would not find each other meanwhile.
apiVersion: v1
kind: Service
metadata:
  name: grove-4-peer
  labels:
    app.kubernetes.io/name: grove
spec:
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: grove
    statefulset.kubernetes.io/pod-name: grove-4
  ports:
    - name: peer
      protocol: TCP
      port: 4102
      targetPort: peer
    - name: raft
      protocol: TCP
      port: 4103
      targetPort: raft

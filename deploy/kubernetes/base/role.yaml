# Rendered by deploy/helm/render from the chart in deploy/helm/grove: change that.
# All that members may do with the API of Kubernetes.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: grove
  labels:
    app.kubernetes.io/name: grove
rules:
  - apiGroups: ["apps"]
    resources: ["statefulsets/scale"]
    resourceNames: ["grove"]
    verbs: ["get"]
  - apiGroups: [""]
    resources: ["configmaps"]
    resourceNames: ["grove-initialized"]
    verbs: ["patch"]

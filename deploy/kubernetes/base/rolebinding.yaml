# Rendered by deploy/helm/render from the chart in deploy/helm/grove: change that.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: grove
  labels:
    app.kubernetes.io/name: grove
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: grove
subjects:
  # Of the namespace of this binding.
  - kind: ServiceAccount
    name: grove

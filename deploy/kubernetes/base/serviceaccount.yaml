# Rendered by deploy/helm/render from the chart in deploy/helm/grove: change that.
# Only the container of the member gets a token, and only where there is a role for it.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: grove
  labels:
    app.kubernetes.io/name: grove
automountServiceAccountToken: false

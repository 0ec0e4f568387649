# Rendered by deploy/helm/render from the chart in deploy/helm/grove: change that.
# The first pods add the key `initialized`. From then on, pods with empty volumes wait instead of creating an ensemble.
apiVersion: v1
kind: ConfigMap
metadata:
  name: grove-initialized
  labels:
    app.kubernetes.io/name: grove

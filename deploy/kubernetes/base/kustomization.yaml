# What every ensemble on Kubernetes consists of.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - backup-files.yaml
  - initialized.yaml
  - networkpolicy.yaml
  - serviceaccount.yaml
  - role.yaml
  - rolebinding.yaml
  - service-members.yaml
  - service-peers.yaml
  - service.yaml
  - poddisruptionbudget.yaml
  - statefulset.yaml
configMapGenerator:
  # The name gets a hash of the content: a changed setting rolls the members.
  - name: grove
    files:
      - grove.properties
images:
  # Where your image is: kustomize edit set image grove=YOUR_REGISTRY/grove:TAG
  - name: grove
    newTag: 0.3.0

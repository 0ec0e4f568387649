# Five members, each on a node of its own, for clients of ZooKeeper.
replicas: 5
spread: required
heap: 2g
memory: 3Gi
cpu: 2
javaOptions: -XX:+UseZGC
settings:
  session.timeout.max: 2m
  sessions.max: 1000000
zookeeper:
  port: 2181
service:
  type: LoadBalancer
  annotations:
    example.com/internal: "true"
storage:
  class: fast
nodeSelector:
  pool: data
tolerations:
  - key: data
    operator: Exists
priorityClassName: important
podLabels:
  team: platform
podAnnotations:
  example.com/owner: platform
networkPolicy:
  clients:
    - namespaceSelector: {}
image:
  pullSecrets: [registry]
tokens:
  kubernetes: true
  issuers:
    sso: {issuer: "https://sso.example.com", audience: grove, subjectClaim: email, groupsClaim: ""}

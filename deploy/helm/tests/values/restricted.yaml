# A platform with its own rules for the network and for service accounts, and a policy.
superuser:
  secret: grove-superuser
policy:
  closed: [/]
serviceAccount:
  name: coordination
  annotations: {example.com/role: backups}
networkPolicy:
  admin:
    - namespaceSelector: {matchLabels: {team: monitoring}}
  egress:
    enabled: true
    apiServer:
      - ipBlock: {cidr: 192.0.2.1/32}
    extra:
      - ports: [{protocol: TCP, port: 4317}]
backup:
  continuous:
    enabled: true

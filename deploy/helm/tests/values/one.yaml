# One member with a certificate from a secret, which begins with a backup.
replicas: 1
tls:
  enabled: true
  secret: certificate
restore:
  from: backups/latest.grove
backup:
  schedule: "@daily"
  claim: backups
  kept: 2

# A continuous backup that is copied to an object store, with TLS, a network policy and alerts.
tls:
  enabled: true
superuser:
  secret: grove-superuser
networkPolicy:
  enabled: true
backup:
  continuous:
    enabled: true
    rclone:
      remote: store:backups/grove
      secret: grove-rclone
monitoring:
  serviceMonitor: true
  alerts: true

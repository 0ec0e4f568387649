apiVersion: v2
name: grove
description: Grove, a replicated coordination service, with one, three or five members.
type: application
version: 0.3.0
appVersion: 0.3.0
kubeVersion: ">=1.20.0-0"
keywords: [coordination, zookeeper, etcd, locks, configuration]

apiVersion: v2
name: shop
description: An application that needs ZooKeeper, a broker of Kafka.
version: 1.0.0
dependencies:
  - name: zookeeper
    version: 1.0.0
    condition: zookeeper.enabled

apiVersion: v2
name: zookeeper
description: One server of Apache ZooKeeper, with the names, labels, user and folder that it has in Bitnami's chart.
version: 1.0.0

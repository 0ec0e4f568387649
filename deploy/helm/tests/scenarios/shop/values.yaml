replicaCount: 1
global:
  # Any image with bash and Java at this path. The jars of Kafka and ZooKeeper come from the claim `jars`.
  image: ""
  java: /opt/grove/java/bin/java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx384m -cp /jars/*

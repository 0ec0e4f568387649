# What the chart rejects without a cluster: the release name, the values, and a part of the message.
- set: replicas=4
  says: "at '/replicas': value must be one of 1, 3, 5"
- set: storage.sice=1Gi
  says: "at '/storage': additional properties 'sice' not allowed"
- set: heap=2g
  says: heap is 2g, but memory is 1Gi
- set: heap=1.5Gi,memory=1.75Gi
  says: Set memory to at least 2048Mi
- set: heap=2
  says: 'heap is "2": write it as 512m or 2g'
- set: memory=lots
  says: 'memory is "lots": write it as 1Gi or 1536Mi'
- set: tls.clientCertificates=required
  says: tls.clientCertificates needs a CA that can sign client certificates
- set: tls.issuer=a,tls.clientCertificates=required,zookeeper.port=2181
  says: zookeeper.port would admit clients without a certificate
- set: tls.issuer=a,tls.clientCertificates=required,zookeeper.port=2181,authentication.required=true,superuser.secret=root
  gives: zookeeper.port=2181
- set: tls.issuer=a,tls.secret=b
  says: tls.issuer and tls.secret are mutually exclusive
- set: tls.issuer=a,tls.clients=false,tls.members=plain
  says: neither clients nor members would use TLS
- set: tls.enabled=false,tls.issuer=a
  says: but TLS is off
- set: replicaCount=3
  says: "This chart has no value replicaCount, which is from another chart or version: use replicas"
- set: replics=3
  says: This chart has no value replics
- set: settings.data=/data
  says: settings has data, which the chart itself sets
- set: restore.from=a.grove
  says: use the name of a claim and a file in it
- set: restore.from=b/a.grove
  upgrade: true
  says: restore.from is only for a new release
- set: backup.schedule=daily
  says: backup.schedule is "daily"
- release: grove-members
  says: this name could collide with an object of another release
- release: "1st"
  says: members get its name as their host name
- release: a-name-that-is-longer-than-kubernetes-can-use-it
  says: is too long
- set: fullnameOverride=Shop
  says: The ensemble can't be called Shop
- set: console.port=4102
  says: The ports peer and console are both 4102
- set: console.port=4106,settings.console\.port=4107
  says: settings has console.port, and a chart value sets it to another port
- set: zookeeper.securePort=2281,tls.clients=false
  says: zookeeper.securePort uses the certificate of the client port
- set: zookeeper.serviceName=zk
  says: names a service without a port
- set: zookeeper.serviceName=grove,zookeeper.port=2181
  says: the name of one of Grove's own services
- set: commonLabels.app\.kubernetes\.io/name=shop
  says: commonLabels has app.kubernetes.io/name, which the chart itself sets
- set: extraVolumes[0].name=data
  says: extraVolumes has data, a name that the chart itself uses
- set: settings.backup\.folder=/backups
  says: but members can't write there
- set: image.digest=1234abcd
  says: "at '/image/digest'"
- set: podSecurityContext.enabled=true
  says: podSecurityContext has the key enabled
- set: extraEnv[0].name=GROVE_SERVERS
  says: extraEnv has GROVE_SERVERS, a name that the chart itself uses
- set: authentication.required=true
  says: authentication.required needs superuser.secret
- set: tokens.issuers.sso.issuer=https://sso.example.com
  says: missing property 'audience'
- set: tokens.issuers.sso.issuer=http://sso.example.com,tokens.issuers.sso.audience=grove
  says: tokens.issuers.sso.issuer must begin with https://
- set: tokens.kubernetes=true,tokens.issuers.k8s.issuer=https://sso.example.com,tokens.issuers.k8s.audience=grove
  says: tokens.kubernetes takes that name
- set: backup.continuous.rclone.remote=store:backups
  says: set backup.continuous.enabled
- set: backup.continuous.enabled=true,backup.continuous.rclone.remote=backups
  says: use an rclone remote
- {set: "policy.closed={/}", says: policy needs superuser.secret}
- {set: "superuser.secret=root,policy.closed={/billing}", says: policy.closed must contain / (recommended) or /zookeeper}
- {set: "superuser.secret=root,policy.tenants.billing.znodes=5", says: policy.closed must contain}
- {set: "superuser.secret=root,policy.access.closed={/}", says: put the contents of access directly below policy}
- {set: "superuser.secret=root,policy.closed={/},policy.tenant.a=b", says: "'tenant' does not match"}
- {set: "networkPolicy.enabled=false,networkPolicy.egress.enabled=true", says: need a network policy}
- {set: "networkPolicy.egress.extra[0].ports[0].port=443", says: set networkPolicy.egress.enabled}
- {set: "serviceAccount.create=false,serviceAccount.annotations.a=b", says: annotate the existing account}
- {set: memory=512m, says: 'memory is "512m"'}
- {set: 'storage.labels.app\.kubernetes\.io/name=a', says: storage.labels has app.kubernetes.io/name}
- {set: "javaOptions=-Da,extraEnv[0].name=GROVE_SERVER_JAVA_OPTS", says: extraEnv has GROVE_SERVER_JAVA_OPTS}
- {set: "service.loadBalancerSourceRanges={192.0.2.0/24}", says: "set service.type to LoadBalancer"}
- {set: "cpuLimit=100m", says: "raise cpuLimit, or lower cpu"}
- {set: "cpuLimit=1500m,cpu=2", says: "raise cpuLimit, or lower cpu"}
- {set: "cpuLimit=1,cpu=1000m", gives: "cpu: 1000m"}
# The chart accepts these.
- set: extraEnv[0].name=GROVE_SERVER_JAVA_OPTS
- set: backup.continuous=null,monitoring.alerts=true,monitoring.serviceMonitor=true
- release: grove-continuous
- {set: "listeners.enabled=true,changeMembers=false", says: "set changeMembers to true"}
- {set: "listeners.enabled=true", release: a-name-that-has-forty-three-characters-in-i, says: "too long for listeners"}
- {set: "listeners.enabled=true,listeners.replicas=0", gives: "replicas: 0"}
- {set: "listeners=null,zoneLabel=null", gives: "kind: StatefulSet"}

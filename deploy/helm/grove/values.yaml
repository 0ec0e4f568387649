# For the condition of a chart that has this one as a dependency: false leaves Grove out.
enabled: true
# What a parent chart sets for all its dependencies. imageRegistry and storageClass win over image.registry and
# storage.class, defaultStorageClass counts where no class is set, and imagePullSecrets add to image.pullSecrets.
global: {}

# The ensemble's NAME begins the name of everything, and never changes: members are called NAME-0, NAME-1 and so on. It
# is the name of the release; as a dependency it is RELEASE-grove, or RELEASE-ALIAS. This makes it RELEASE-THIS.
nameOverride: ""
# The whole NAME. "{{ .Release.Name }}" in it stands for the name of the release.
fullnameOverride: ""
# Further labels of all objects and pods.
commonLabels: {}
# Further annotations of all objects and pods.
commonAnnotations: {}

# Members of the ensemble: 1, 3 or 5. README.md says how to change it while the ensemble runs.
replicas: 3
# Whether members read replicas from the API of Kubernetes, and leave and join by themselves. false: you do it by hand.
changeMembers: true

listeners:
  # Whether there is a second StatefulSet, NAME-listeners, with a service of that name. Its members have no vote.
  enabled: false
  # Their number. It has to be 0 before they are disabled.
  replicas: 2
  # Labels of the nodes that may run listeners. Empty: as for the voters.
  nodeSelector: {}
# The label that gives each member its zone, usually topology.kubernetes.io/zone: its value in the nodeSelector, or else
# on the pod. Empty: no zones.
zoneLabel: ""

image:
  # The registry, such as registry.example.com:5000. It replaces one at the beginning of the repository.
  registry: ""
  # Where you pushed the image.
  repository: grove
  # Its tag. Empty: the version that this chart is for.
  tag: ""
  # Its digest, sha256:..., which wins over the tag.
  digest: ""
  # When a node pulls it: IfNotPresent, Always or Never.
  pullPolicy: IfNotPresent
  # Names of secrets of type kubernetes.io/dockerconfigjson.
  pullSecrets: []

# Name of the ensemble in its data folders, which never changes. Empty: NAME.
cluster: ""
# The DNS domain of the Kubernetes cluster, for the host names that the certificate and the console accept.
clusterDomain: cluster.local
# Further settings of the members, such as session.timeout.max: 2m; docs/reference/configuration.md has all of them.
# null takes one back.
settings: {}

# Heap of a member, such as 512m or 1.5Gi: at most three quarters of its memory. Empty: about half of its memory.
heap: ""
# Memory of a member, as request and as limit.
memory: 1Gi
# Processor time that is reserved for a member.
cpu: 250m
# Further flags for the Java VM.
javaOptions: ""

storage:
  # Size of each member's volume. Kubernetes does not let it change here later.
  size: 10Gi
  # Storage class of these volumes. Empty: the default of the cluster. "-": volumes without a class.
  class: ""

# Whether two members may share a node when there are too few: preferred (they may) or required (the pod waits). Members
# spread over zones as far as possible.
spread: preferred
# Affinity of the members. A podAntiAffinity in it replaces that of spread. Jobs get its nodeAffinity.
affinity: {}
# Labels of the nodes that may run members.
nodeSelector: {}
# Taints that members tolerate.
tolerations: []
# Priority class of the members.
priorityClassName: ""
# Further labels of the members' pods.
podLabels: {}
# Further annotations of the members' pods.
podAnnotations: {}

# Security context of all pods. "" removes a key: on OpenShift, set runAsUser, runAsGroup and fsGroup to that.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  seccompProfile:
    type: RuntimeDefault
# Security context of the chart's own containers. "" removes a key.
containerSecurityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: [ALL]

# Further volumes of the members' pods, as Kubernetes writes them.
extraVolumes: []
# Where the members mount them, for example for the settings backup.folder and audit.folder.
extraVolumeMounts: []
# Further environment variables of the members, each with name and value or valueFrom.
extraEnv: []
# Containers that run before each member.
initContainers: []
# Containers that run beside each member.
extraContainers: []

service:
  # Type of the service for clients: ClusterIP, NodePort or LoadBalancer.
  type: ClusterIP
  # Its annotations, for example for a load balancer.
  annotations: {}

zookeeper:
  # Port for clients of ZooKeeper, usually 2181, always in plain text. 0: none.
  port: 0
  # The same with TLS, usually 2281. It needs tls.clients. 0: none.
  securePort: 0
  # Name of one more service with these ports, for applications that know ZooKeeper by it. It may hold "{{ .Release.Name }}".
  serviceName: ""

console:
  # Port of the web console, usually 4106, which gets the service NAME-console. 0: none.
  port: 0

networkPolicy:
  # Whether only members reach the ports between members. Needs a network plug-in that enforces policies.
  enabled: true
  # Who reaches the ports for clients and the console, as a list of peers of a NetworkPolicy. Empty: all.
  clients: []

tls:
  # Whether clients and members use TLS. Without an issuer and a secret, the chart makes a certificate for ten years.
  enabled: true
  # Raise it to have the chart make a new certificate, with a new authority. README.md has the steps.
  generation: 1
  # Name of an issuer of cert-manager that signs the certificate. Its secrets need to have a ca.crt.
  issuer: ""
  # Its kind: Issuer or ClusterIssuer.
  issuerKind: Issuer
  # Instead of an issuer: name of a secret with tls.crt, tls.key and ca.crt. README.md says which names it needs.
  secret: ""
  # Further host names for the certificate of the chart or the issuer, such as that of a load balancer.
  hosts: []
  # Whether the client port speaks TLS, and then nothing else.
  clients: true
  # Whether clients show certificates: none, optional or required.
  clientCertificates: none
  # TLS between members: plain, accept or required. A running ensemble goes from plain to required through accept.
  members: required

superuser:
  # Name of a secret with GROVE_SUPER_DIGEST for the members and GROVE_AUTH for commands. README.md makes one.
  secret: ""

authentication:
  # Whether members refuse clients that have not authenticated. It needs superuser.secret, for the chart's own jobs.
  required: false

tokens:
  # Whether members accept the tokens of this cluster's service accounts, as the issuer k8s.
  kubernetes: false
  # Other issuers by their names, each with issuer and audience, and optionally keys, trustFile, subjectClaim and
  # groupsClaim. docs/operate/tokens.md explains them.
  issuers: {}

backup:
  # When to take a backup, as in cron: "0 3 * * *". Empty: never.
  schedule: ""
  # Full backups that are kept, by schedule or continuous. Older ones are deleted after a new one is complete.
  kept: 7
  # An existing claim for the backups. Empty: the chart makes one, which stays when the release is uninstalled.
  claim: ""
  # Size of the claim that the chart makes.
  size: 10Gi
  # Its access mode. Only ReadWriteMany lets members on several nodes restore from it.
  accessMode: ReadWriteOnce
  continuous:
    # Whether a pod writes a continuous backup into a claim of its own. It has the memory of a member.
    enabled: false
    # Size of that claim, which stays when the release is uninstalled.
    size: 10Gi
    rclone:
      # Where a container with rclone copies the files to, such as store:bucket/grove. Empty: nowhere.
      remote: ""
      # A secret with rclone's environment variables, such as RCLONE_CONFIG_STORE_TYPE.
      secret: ""
      # The image of that container.
      image: rclone/rclone:1.73.3

restore:
  # CLAIM/FILE: a new ensemble begins with this backup. All members mount the claim. Empty it once the ensemble runs.
  from: ""

monitoring:
  # Whether to make a ServiceMonitor for the Prometheus operator.
  serviceMonitor: false
  # Whether to make a PrometheusRule with the alerts. Once is enough for all ensembles that one Prometheus watches.
  alerts: false
  # Whether to make a ConfigMap with the dashboard, which Grafana's sidecar finds by its label grafana_dashboard.
  dashboard: false
  # Labels by which your Prometheus finds the first two, such as release: prometheus.
  labels: {}

# Whether the chart looks into the cluster and refuses what would fail there, such as a storage class that does not
# exist. The user of helm needs the right to read secrets, pods, claims and storage classes.
checkCluster: true

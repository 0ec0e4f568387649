{{/* Refuses values that would fail later, each with a sentence that says what to do. Types are up to values.schema.json. */}}
{{- define "grove.checkValues" -}}
{{- $v := .Values -}}
{{- $name := include "grove.fullname" . -}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]*[a-z0-9])?$" $name) -}}
  {{- fail (printf "The ensemble can't be called %s: members get its name as their host name. Give the release, or fullnameOverride, a name of lower-case letters, digits and '-' that begins with a letter." $name) -}}
{{- end -}}
{{- if gt (len $name) 45 -}}
  {{- fail (printf "The name %s is too long: Kubernetes adds to it, so use at most 45 characters." $name) -}}
{{- end -}}
{{- if regexMatch "-(members|backup|dashboard|tls|certificate|jobs)$" $name -}}
  {{- fail (printf "The ensemble can't be called %s: this name could belong to a part of another release in this namespace. Give the release, or fullnameOverride, a name without that ending." $name) -}}
{{- end -}}

{{- include "grove.checkKeys" . -}}

{{- if regexMatch "[^-_A-Za-z0-9]" $v.cluster -}}
  {{- fail (printf "cluster is %q: use letters, digits, '-' and '_'." $v.cluster) -}}
{{- end -}}
{{- $heap := 0.0 -}}
{{- if $v.heap -}}{{- $heap = include "grove.mebibytes" (list "heap" $v.heap) | float64 -}}{{- end -}}
{{- $memory := include "grove.mebibytes" (list "memory" $v.memory) | float64 -}}
{{- if gt $heap (mulf 0.75 $memory) -}}
  {{- fail (printf "heap is %s, but memory is %s: a member needs a quarter of its memory besides the heap, or Kubernetes kills it. Set memory to at least %.0fMi, or a smaller heap." $v.heap $v.memory (ceil (divf $heap 0.75))) -}}
{{- end -}}

{{- $own := list "cluster" "member" "members" "data" "bootstrap" "join" "listen.host" "admin.port" "admin.tls" "zookeeper.port" "restore.file" "backup.plan.file" "authentication.required" "jwt.kubernetes" -}}
{{- range $key, $_ := $v.settings -}}
  {{- if or (has $key $own) (hasPrefix "client.tls." $key) (hasPrefix "peer.tls." $key) -}}
    {{- fail (printf "settings has %s, which the chart itself sets: use the value of the chart for it, if there is one." $key) -}}
  {{- end -}}
{{- end -}}
{{- include "grove.checkTls" . -}}
{{- include "grove.checkPorts" . -}}
{{- include "grove.checkAuthentication" . -}}
{{- include "grove.checkExtras" . -}}

{{- if and $v.restore.from (not (regexMatch "^[^/]+/.*[^/]$" $v.restore.from)) -}}
  {{- fail (printf "restore.from is %q: it names a claim and a file in it, such as grove-backup/grove-20270131T030000Z.grove." $v.restore.from) -}}
{{- end -}}
{{- /* An upgrade of a parent chart may add the ensemble. */ -}}
{{- if and $v.restore.from .Release.IsUpgrade (or .Chart.IsRoot (and $v.checkCluster (lookup "apps/v1" "StatefulSet" .Release.Namespace $name))) -}}
  {{- fail "restore.from is only for a new release, and this one is installed already: a backup never replaces the data of members. Empty it. docs/operate/lost-majority.md says how this release goes back to a backup." -}}
{{- end -}}
{{- end }}

{{- define "grove.checkTls" -}}
{{- $tls := .Values.tls -}}
{{- if $tls.enabled -}}
  {{- if and (not $tls.issuer) (not $tls.secret) (ne $tls.clientCertificates "none") -}}
    {{- fail "tls.clientCertificates needs an authority that signs them, and the chart's own signs nothing more: set tls.issuer to the name of an issuer of cert-manager, or tls.secret to the name of a secret with tls.crt, tls.key and ca.crt." -}}
  {{- end -}}
  {{- if and $tls.issuer $tls.secret -}}
    {{- fail "tls.issuer and tls.secret exclude each other: the certificate comes from one of them. Empty the other." -}}
  {{- end -}}
  {{- if and (not $tls.clients) (eq $tls.members "plain") -}}
    {{- fail "tls.enabled is true, but neither clients nor members would use TLS: set tls.clients to true or tls.members to required, or tls.enabled to false." -}}
  {{- end -}}
{{- else if or $tls.issuer $tls.secret -}}
  {{- fail "There is a certificate in tls.issuer or tls.secret, but TLS is off: set tls.enabled to true, or empty them." -}}
{{- end -}}
{{- end }}

{{- define "grove.checkPorts" -}}
{{- $v := .Values -}}
{{- $ports := include "grove.ports" . | fromYaml -}}
{{- $taken := dict "4101" "client" "4102" "peer" "4103" "raft" "9290" "admin" -}}
{{- range $name, $port := $ports -}}
  {{- with get $taken (toString $port) -}}
    {{- fail (printf "The ports %s and %s are both %v: give each a number of its own." . $name $port) -}}
  {{- end -}}
  {{- $_ := set $taken (toString $port) $name -}}
{{- end -}}
{{- range $key, $port := dict "console.port" $v.console.port "zookeeper.secure.port" $v.zookeeper.securePort -}}
  {{- if and $port (not (kindIs "invalid" (index $v.settings $key))) -}}
    {{- fail (printf "settings has %s, and a value of the chart sets it, too: remove one of them." $key) -}}
  {{- end -}}
{{- end -}}
{{- if and (get $ports "zookeeper-tls") (not (and $v.tls.enabled $v.tls.clients)) -}}
  {{- fail "zookeeper.securePort uses the certificate of the client port: set tls.enabled and tls.clients to true." -}}
{{- end -}}
{{- with include "grove.withRelease" (list . $v.zookeeper.serviceName) -}}
  {{- $name := include "grove.fullname" $ -}}
  {{- if not $ports.zookeeper -}}
    {{- fail "zookeeper.serviceName names a service without a port: set zookeeper.port to 2181." -}}
  {{- else if not (regexMatch "^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$" .) -}}
    {{- fail (printf "zookeeper.serviceName is %q: use at most 63 lower-case letters, digits and '-', beginning with a letter." .) -}}
  {{- else if has . (list $name (print $name "-members") (print $name "-console") (include "grove.listeners" $)) -}}
    {{- fail (printf "zookeeper.serviceName is %s, which is the name of one of Grove's own services: empty it." .) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* What the user adds does not take the place of what the chart needs. */}}
{{- define "grove.checkExtras" -}}
{{- $v := .Values -}}
{{- range $value := list "commonLabels" "podLabels" "commonAnnotations" "podAnnotations" -}}
  {{- range $key := list "app.kubernetes.io/name" "grove.io/ensemble" "grove.io/settings" -}}
    {{- if and (hasKey (get $v $value) $key) (ne (toString (get (get $v $value) $key)) (include "grove.fullname" $)) -}}
      {{- fail (printf "%s has %s, which the chart itself sets: remove it." $value $key) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- range $value := list "podSecurityContext" "containerSecurityContext" -}}
  {{- if hasKey (get $v $value) "enabled" -}}
    {{- fail (printf "%s has the key enabled, which Kubernetes does not know: remove it. \"\" removes a default key." $value) -}}
  {{- end -}}
{{- end -}}
{{- $own := dict "extraVolumes" (list "data" "settings" "backup-files" "tmp" "tls" "restore" "grove-account" "grove-tls-files" "grove-published") "extraContainers" (list "grove") "initContainers" (list "grove") -}}
{{- $_ := set $own "extraEnv" (list "GROVE_MEMBER" "GROVE_MEMBERS" "GROVE_CONFIG" "GROVE_DATA" "GROVE_CLUSTER" "GROVE_HEAP" "GROVE_JAVA_OPTS" "GROVE_BACKUP_PLAN_FILE" "PAUSED" "POD_NAMESPACE" "GROVE_SERVERS" "GROVE_TLS_CA" "GROVE_TLS_CERT" "GROVE_TLS_KEY" "GROVE_KUBERNETES_API" "GROVE_PEER_ROUTE" "GROVE_REJOIN_READY_DELAY" "GROVE_SESSION_OUTAGE_GRACE") -}}
{{- range $value, $names := $own -}}
  {{- range get $v $value -}}
    {{- if has .name $names -}}
      {{- fail (printf "%s has %s, a name that the chart itself uses. Take another name, or the chart's value for it, such as heap, javaOptions or settings." $value .name) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- $mounts := list "/var/lib/grove" "/tmp" -}}
{{- range $v.extraVolumeMounts -}}{{- $mounts = append $mounts (clean .mountPath) -}}{{- end -}}
{{- range $key := list "backup.folder" "audit.folder" -}}
  {{- with get $v.settings $key -}}
    {{- $folder := printf "%s/" (toString . | clean) -}}
    {{- $isMounted := false -}}
    {{- range $mounts -}}{{- $isMounted = or $isMounted (hasPrefix (print . "/") $folder) -}}{{- end -}}
    {{- if and (not $isMounted) $v.containerSecurityContext.readOnlyRootFilesystem -}}
      {{- fail (printf "settings has %s=%v, but members can't write there: mount a volume with extraVolumes and extraVolumeMounts." $key .) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* Keys that this chart does not have, such as those of another chart, and missing ones. */}}
{{- define "grove.checkKeys" -}}
{{- $known := list "enabled" "nameOverride" "fullnameOverride" "commonLabels" "commonAnnotations" "clusterDomain" "affinity" "podSecurityContext" "containerSecurityContext" "extraVolumes" "extraVolumeMounts" "extraEnv" "initContainers" "extraContainers" "console" "replicas" "changeMembers" "image" "cluster" "settings" "heap" "memory" "cpu" "javaOptions" "storage" "spread" "nodeSelector" "tolerations" "priorityClassName" "podLabels" "podAnnotations" "service" "zookeeper" "networkPolicy" "tls" "superuser" "authentication" "tokens" "backup" "restore" "monitoring" "checkCluster" -}}
{{- $elsewhere := dict "replicaCount" "replicas" "persistence" "storage" "resources" "memory and cpu" "heapSize" "heap" "jvmFlags" "javaOptions" "auth" "superuser and tls" "metrics" "monitoring" "disasterRecovery" "backup" "topologySpreadConstraints" "spread" "securityContext" "podSecurityContext and containerSecurityContext" "sidecars" "extraContainers" "imagePullSecrets" "image.pullSecrets" "fourlwCommandsWhitelist" "zookeeper.words in settings" "podAntiAffinityPreset" "spread" "clusterName" "cluster" "extraEnvVars" "extraEnv or settings" "env" "extraEnv or settings" "configuration" "settings" "config" "settings" -}}
{{- range $key, $_ := .Values -}}
  {{- if not (or (has $key $known) (has $key (list "global" "listeners" "zoneLabel"))) -}}
    {{- if hasKey $elsewhere $key -}}
      {{- fail (printf "This chart has no value %s, which is from another chart or version: use %s. `helm show values` lists all." $key (get $elsewhere $key)) -}}
    {{- end -}}
    {{- fail (printf "This chart has no value %s: it is misspelt, or from another chart or version. `helm show values` lists all." $key) -}}
  {{- end -}}
{{- end -}}
{{- range $key := $known -}}
  {{- if kindIs "invalid" (index $.Values $key) -}}
    {{- fail (printf "The value %s is missing: the release was installed by an older chart. Use --reset-then-reuse-values instead of --reuse-values." $key) -}}
  {{- end -}}
{{- end -}}
{{- /* The values of an older chart lack backup.continuous, which means that it is off. */ -}}
{{- $continuous := .Values.backup.continuous | default dict -}}
{{- if and $continuous.enabled (not (and $continuous.size ($continuous.rclone).image)) -}}
  {{- fail "backup.continuous.size or backup.continuous.rclone.image is missing. If an older chart installed the release, use --reset-then-reuse-values instead of --reuse-values." -}}
{{- end -}}
{{- with ($continuous.rclone).remote -}}
  {{- if not $continuous.enabled -}}
    {{- fail "backup.continuous.rclone.remote has nothing to copy: set backup.continuous.enabled, too." -}}
  {{- else if not (contains ":" .) -}}
    {{- fail (printf "backup.continuous.rclone.remote is %q: it names a remote of rclone and a path, such as store:bucket/grove." .) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* A size as the Java VM or Kubernetes writes it, in MiB. */}}
{{- define "grove.mebibytes" -}}
{{- $what := index . 0 -}}
{{- $text := index . 1 | toString -}}
{{- $units := dict "k" 0.0009765625 "m" 1.0 "g" 1024.0 -}}
{{- $pattern := "^[0-9]+([.][0-9]{1,3})? ?[kKmMgG]i?[bB]?$" -}}
{{- $example := "512m or 2g" -}}
{{- if eq $what "memory" -}}
  {{- $units = dict "Mi" 1.0 "Gi" 1024.0 "M" 0.95367431640625 "G" 953.67431640625 -}}
  {{- $pattern = "^[0-9]+([.][0-9]{1,3})?(Mi|Gi|M|G)$" -}}
  {{- $example = "1Gi or 1536Mi" -}}
{{- end -}}
{{- if not (and (regexMatch $pattern $text) (regexMatch "[1-9]" $text)) -}}
  {{- fail (printf "%s is %q: write it as %s." $what $text $example) -}}
{{- end -}}
{{- $unit := regexFind "[A-Za-z]+$" $text -}}
{{- if eq $what "heap" -}}{{- $unit = lower $unit | trunc 1 -}}{{- end -}}
{{- mulf (regexFind "^[0-9.]+" $text | float64) (get $units $unit) -}}
{{- end }}

{{/* Rejects values that would fail later, with a message that says what to do. values.schema.json checks the types. */}}
{{- define "grove.checkValues" -}}
{{- $v := .Values -}}
{{- $name := include "grove.fullname" . -}}
{{- if not (regexMatch "^[a-z]([-a-z0-9]*[a-z0-9])?$" $name) -}}
  {{- fail (printf "The ensemble can't be called %s: members get its name as their host name. Give the release, or fullnameOverride, a name of lower-case letters, digits and '-' that begins with a letter." $name) -}}
{{- end -}}
{{- if gt (len $name) 45 -}}
  {{- fail (printf "The name %s is too long: Kubernetes appends suffixes to it, so use at most 45 characters." $name) -}}
{{- end -}}
{{- if regexMatch "-(members|backup|dashboard|tls|certificate|jobs)$" $name -}}
  {{- fail (printf "The ensemble can't be called %s: this name could collide with an object of another release in this namespace. Give the release, or fullnameOverride, a name without that suffix." $name) -}}
{{- end -}}

{{- if regexMatch "[^-_A-Za-z0-9]" $v.cluster -}}
  {{- fail (printf "cluster is %q: use letters, digits, '-' and '_'." $v.cluster) -}}
{{- end -}}
{{- include "grove.checkMemory" . -}}

{{- $own := list "cluster" "member" "members" "data" "bootstrap" "join" "listen.host" "admin.port" "admin.tls" "zookeeper.port" "restore.file" "backup.plan.file" "authentication.required" "jwt.kubernetes" -}}
{{- range $key, $_ := $v.settings -}}
  {{- if or (has $key $own) (hasPrefix "client.tls." $key) (hasPrefix "peer.tls." $key) -}}
    {{- fail (printf "settings has %s, which the chart itself sets: use the corresponding chart value, if there is one." $key) -}}
  {{- end -}}
{{- end -}}
{{- include "grove.checkTls" . -}}
{{- include "grove.checkPorts" . -}}
{{- include "grove.checkAuthentication" . -}}
{{- include "grove.checkPolicy" . -}}
{{- include "grove.checkExtras" . -}}
{{- include "grove.checkUnused" . -}}

{{- if and $v.restore.from (not (regexMatch "^[^/]+/.*[^/]$" $v.restore.from)) -}}
  {{- fail (printf "restore.from is %q: use the name of a claim and a file in it, such as grove-backup/grove-20270131T030000Z.grove." $v.restore.from) -}}
{{- end -}}
{{- if and $v.restore.from .Release.IsUpgrade -}}
  {{- /* An upgrade of a parent chart may add the ensemble, and any upgrade may repeat the values of the restore. */ -}}
  {{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace $name -}}
  {{- $lines := dig "spec" "template" "metadata" "annotations" "grove.io/settings" "" $set | splitList "\n" -}}
  {{- $isSame := and (has (print "restore.file=/restore/" (include "grove.restoreFile" .)) $lines) (contains (printf "\"claimName\":%q" (include "grove.restoreClaim" .)) (toJson $set)) -}}
  {{- if and (or .Chart.IsRoot $set) (not (and $isSame (eq (int $v.replicas) (dig "spec" "replicas" 0 $set | int)))) -}}
    {{- fail "restore.from is only for a new release, and this release is already installed: a backup never replaces the members' data. Clear restore.from. To restore a backup into this release, see docs/operate/recovery.md#on-kubernetes." -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{- define "grove.checkTls" -}}
{{- $tls := .Values.tls -}}
{{- if $tls.enabled -}}
  {{- if and (not $tls.issuer) (not $tls.secret) (ne $tls.clientCertificates "none") -}}
    {{- fail "tls.clientCertificates needs a CA that can sign client certificates, and the chart does not keep its CA's key: set tls.issuer to a cert-manager issuer, or tls.secret to a secret with tls.crt, tls.key and ca.crt." -}}
  {{- end -}}
  {{- if and $tls.issuer $tls.secret -}}
    {{- fail "tls.issuer and tls.secret are mutually exclusive: clear one of them." -}}
  {{- end -}}
  {{- if and (not $tls.clients) (eq $tls.members "plain") -}}
    {{- fail "tls.enabled is true, but neither clients nor members would use TLS: set tls.clients to true or tls.members to required, or tls.enabled to false." -}}
  {{- end -}}
{{- else if or $tls.issuer $tls.secret -}}
  {{- fail "tls.issuer or tls.secret is set, but TLS is off: set tls.enabled to true, or clear them." -}}
{{- end -}}
{{- end }}

{{- define "grove.checkPorts" -}}
{{- $v := .Values -}}
{{- $ports := include "grove.ports" . | fromYaml -}}
{{- $taken := dict "4101" "client" "4102" "peer" "4103" "raft" "9290" "admin" -}}
{{- range $name, $port := $ports -}}
  {{- with get $taken (toString $port) -}}
    {{- fail (printf "The ports %s and %s are both %v: use different port numbers." . $name $port) -}}
  {{- end -}}
  {{- $_ := set $taken (toString $port) $name -}}
{{- end -}}
{{- range $key, $port := dict "console.port" $v.console.port "zookeeper.secure.port" $v.zookeeper.securePort -}}
  {{- if and $port (hasKey $v.settings $key) (ne (int $port) (get $v.settings $key | int)) -}}
    {{- fail (printf "settings has %s, and a chart value sets it to another port: remove one of them." $key) -}}
  {{- end -}}
{{- end -}}
{{- if and (get $ports "zookeeper-tls") (not (and $v.tls.enabled $v.tls.clients)) -}}
  {{- fail "zookeeper.securePort uses the certificate of the client port: set tls.enabled and tls.clients to true." -}}
{{- end -}}
{{- if and $ports.zookeeper $v.tls.enabled $v.tls.clients (eq $v.tls.clientCertificates "required") (not $v.authentication.required) -}}
  {{- fail "tls.clientCertificates is required, but zookeeper.port would admit clients without a certificate: use zookeeper.securePort instead, or set authentication.required to true. To admit anonymous clients, set tls.clientCertificates to optional." -}}
{{- end -}}
{{- with include "grove.withRelease" (list . $v.zookeeper.serviceName) -}}
  {{- $name := include "grove.fullname" $ -}}
  {{- if not $ports.zookeeper -}}
    {{- fail "zookeeper.serviceName names a service without a port: set zookeeper.port to 2181." -}}
  {{- else if not (regexMatch "^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$" .) -}}
    {{- fail (printf "zookeeper.serviceName is %q: use at most 63 lower-case letters, digits and '-', beginning with a letter." .) -}}
  {{- else if has . (list $name (print $name "-members") (print $name "-console") (include "grove.listeners" $)) -}}
    {{- fail (printf "zookeeper.serviceName is %s, which is the name of one of Grove's own services: clear it." .) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* Additions must not replace what the chart needs. */}}
{{- define "grove.checkExtras" -}}
{{- $v := .Values -}}
{{- range $value := list "commonLabels" "podLabels" "commonAnnotations" "podAnnotations" -}}
  {{- range $key := list "app.kubernetes.io/name" "grove.io/ensemble" "grove.io/settings" -}}
    {{- if and (hasKey (get $v $value) $key) (ne (toString (get (get $v $value) $key)) (include "grove.fullname" $)) -}}
      {{- fail (printf "%s has %s, which the chart itself sets: remove it." $value $key) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- with pick $v.storage.labels "app.kubernetes.io/name" "grove.io/ensemble" "grove.io/listener" -}}
  {{- fail (printf "storage.labels has %s, which the chart itself sets: remove it." (keys . | sortAlpha | first)) -}}
{{- end -}}
{{- range $value := list "podSecurityContext" "containerSecurityContext" -}}
  {{- if not (has (get (get $v $value) "enabled") (list nil "")) -}}
    {{- fail (printf "%s has the key enabled, which Kubernetes does not know: remove it. \"\" removes a default key." $value) -}}
  {{- end -}}
{{- end -}}
{{- $own := dict "extraVolumes" (list "data" "settings" "backup-files" "tmp" "tls" "restore" "grove-account" "grove-tls-files" "grove-published") "extraContainers" (list "grove") "initContainers" (list "grove") -}}
{{- $_ := set $own "extraEnv" (list "GROVE_MEMBER" "GROVE_MEMBERS" "GROVE_CONFIG" "GROVE_DATA" "GROVE_CLUSTER" "GROVE_HEAP" "GROVE_JAVA_OPTS" "GROVE_BACKUP_PLAN_FILE" "PAUSED" "INITIALIZED" "INIT_CONFIG_MAP" "GROVE_BOOTSTRAP" "POD_NAMESPACE" "GROVE_SERVERS" "GROVE_TLS_CA" "GROVE_TLS_CERT" "GROVE_TLS_KEY" "GROVE_KUBERNETES_API" "GROVE_PEER_ROUTE" "GROVE_REJOIN_READY_DELAY" "GROVE_SESSION_OUTAGE_GRACE" "GROVE_BOOTSTRAP_CLOSED_PATH") -}}
{{- if $v.javaOptions -}}{{- $_ := set $own "extraEnv" (append $own.extraEnv "GROVE_SERVER_JAVA_OPTS") -}}{{- end -}}
{{- range $value, $names := $own -}}
  {{- range get $v $value -}}
    {{- if has .name $names -}}
      {{- fail (printf "%s has %s, a name that the chart itself uses. Use another name, or the corresponding chart value, such as heap, javaOptions or settings." $value .name) -}}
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

{{/* Values that would silently have no effect. */}}
{{- define "grove.checkUnused" -}}
{{- $v := .Values -}}
{{- with $v.backup.continuous.rclone.remote -}}
  {{- if not $v.backup.continuous.enabled -}}
    {{- fail "backup.continuous.rclone.remote has nothing to copy: set backup.continuous.enabled, too." -}}
  {{- else if not (contains ":" .) -}}
    {{- fail (printf "backup.continuous.rclone.remote is %q: use an rclone remote and a path, such as store:bucket/grove." .) -}}
  {{- end -}}
{{- end -}}
{{- with $v.networkPolicy -}}
  {{- if and (not .enabled) (or .admin .egress.enabled) -}}
    {{- fail "networkPolicy.admin and networkPolicy.egress need a network policy: set networkPolicy.enabled to true." -}}
  {{- else if and (not .egress.enabled) (or .egress.apiServer .egress.extra) -}}
    {{- fail "networkPolicy.egress has rules, but is disabled: set networkPolicy.egress.enabled to true." -}}
  {{- end -}}
{{- end -}}
{{- if and $v.service.loadBalancerSourceRanges (ne $v.service.type "LoadBalancer") -}}
  {{- fail "service.loadBalancerSourceRanges only applies to a load balancer: set service.type to LoadBalancer." -}}
{{- end -}}
{{- if and $v.cpuLimit (lt (include "grove.millicores" $v.cpuLimit | float64) (include "grove.millicores" $v.cpu | float64)) -}}
  {{- fail (printf "cpuLimit is %v, which is below the request of %v: raise cpuLimit, or lower cpu." $v.cpuLimit $v.cpu) -}}
{{- end -}}
{{- if and $v.serviceAccount.annotations (not $v.serviceAccount.create) -}}
  {{- fail "serviceAccount.annotations only applies to an account that the chart creates: annotate the existing account instead." -}}
{{- end -}}
{{- end }}

{{- define "grove.checkMemory" -}}
{{- $v := .Values -}}
{{- $memory := divf (include "grove.bytes" $v.memory) 1048576 -}}
{{- if lt $memory 1.0 -}}
  {{- fail (printf "memory is %q: write it as 1Gi or 1536Mi." $v.memory) -}}
{{- end -}}
{{- with $v.heap -}}
  {{- if not (and (regexMatch "^[0-9]+([.][0-9]{1,3})? ?[kKmMgG]i?[bB]?$" .) (regexMatch "[1-9]" .)) -}}
    {{- fail (printf "heap is %q: write it as 512m or 2g." .) -}}
  {{- end -}}
  {{- $heap := mulf (regexFind "^[0-9.]+" .) (get (dict "k" 0.0009765625 "m" 1 "g" 1024) (regexFind "[kmg]" (lower .))) -}}
  {{- if gt $heap (mulf 0.75 $memory) -}}
    {{- fail (printf "heap is %s, but memory is %s: a member needs a quarter of its memory outside the heap, or Kubernetes kills it. Set memory to at least %.0fMi, or reduce the heap." . $v.memory (ceil (divf $heap 0.75))) -}}
  {{- end -}}
{{- end -}}
{{- end }}

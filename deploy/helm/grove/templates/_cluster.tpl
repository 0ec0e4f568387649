{{/*
Rejects what would fail in this cluster, or would harm the ensemble that runs there. Under `helm template`, and tools
that use it, the chart can't see the cluster, so these checks pass.
*/}}
{{- define "grove.checkCluster" -}}
{{- if .Values.checkCluster -}}
{{- $set := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "grove.fullname" .) -}}
{{- include "grove.checkReferences" (dict "set" $set "Values" .Values "Release" .Release "Chart" .Chart) -}}
{{- include "grove.checkName" (list . $set) -}}
{{- if $set -}}
  {{- include "grove.checkStorage" (list . $set) -}}
  {{- if or (not .Values.changeMembers) (include "grove.hasPodsByHand" (list . $set)) -}}
    {{- include "grove.checkFewerMembers" (list . $set) -}}
  {{- else -}}
    {{- include "grove.checkMajorityStays" (list . $set) -}}
  {{- end -}}
  {{- include "grove.checkTlsSteps" (list . $set) -}}
{{- else -}}
  {{- include "grove.checkKeptClaims" . -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/* The name is not that of another chart's StatefulSet, and no upgrade swaps an ensemble for an empty one. */}}
{{- define "grove.checkName" -}}
{{- $root := index . 0 -}}
{{- $set := index . 1 -}}
{{- $name := include "grove.fullname" $root -}}
{{- if $set -}}
  {{- $members := printf "%s-members" $name -}}
  {{- if ne (dig "spec" "serviceName" $members $set) $members -}}
    {{- fail (printf "The StatefulSet %s is not Grove's, and the members would take over its volumes. Give Grove another alias or nameOverride. Use zookeeper.serviceName to keep a service name." $name) -}}
  {{- end -}}
  {{- $settings := dig "spec" "template" "metadata" "annotations" "grove.io/settings" "" $set -}}
  {{- $cluster := regexFind "(?m)^cluster=.*" $settings | trimPrefix "cluster=" -}}
  {{- if and $cluster (ne $cluster ($root.Values.cluster | default $name)) -}}
    {{- fail (printf "The data directories belong to the cluster %s, and members do not start with another name: set cluster to this name." $cluster) -}}
  {{- end -}}
{{- else if $root.Release.IsUpgrade -}}
  {{- range (lookup "apps/v1" "StatefulSet" $root.Release.Namespace "").items -}}
    {{- $isGrove := dig "spec" "template" "metadata" "annotations" "grove.io/settings" "" . -}}
    {{- $release := dig "metadata" "annotations" "meta.helm.sh/release-name" "" . -}}
    {{- /* A parent chart may add an ensemble as another dependency. Only a dependency has the annotation. */ -}}
    {{- $own := dir $root.Template.BasePath -}}
    {{- $isSame := eq $own (dig "metadata" "annotations" "grove.io/dependency" $own .) -}}
    {{- if and $isGrove (eq $release $root.Release.Name) (or $root.Chart.IsRoot $isSame) -}}
      {{- fail (printf "The ensemble %s would be replaced by an empty one called %s. To keep it, set fullnameOverride to %s in Grove's values." .metadata.name $name .metadata.name) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* Not empty when lookups reach a cluster. */}}
{{- define "grove.seesCluster" -}}
{{- if lookup "v1" "ServiceAccount" .Release.Namespace "default" -}}yes
{{- /* Helm may be about to create the namespace. Only then does this need the right to read another one. */ -}}
{{- else if lookup "v1" "Namespace" "" "kube-system" -}}yes
{{- end -}}
{{- end }}

{{/* The names of the existing claims of voters and listeners, as a list in JSON. */}}
{{- define "grove.claims" -}}
{{- $name := include "grove.fullname" . -}}
{{- $claims := list -}}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items -}}
  {{- $set := dig "labels" "grove.io/listener" "" .metadata | empty | ternary $name (print $name "-listeners") -}}
  {{- if regexMatch (printf "^data-%s-[0-9]+$" $set) .metadata.name -}}{{- $claims = append $claims .metadata.name -}}{{- end -}}
{{- end -}}
{{ toJson $claims }}
{{- end }}

{{/* The claims that an uninstalled release has left, and for which this one has no pod, as a list in JSON. */}}
{{- define "grove.surplusClaims" -}}
{{- $name := include "grove.fullname" . -}}
{{- $claims := list -}}
{{- if .Values.checkCluster -}}
  {{- /* The pod also outlasts a StatefulSet that was deleted with --cascade=orphan. */ -}}
  {{- $pod := lookup "v1" "Pod" .Release.Namespace (print $name "-0") -}}
  {{- $isRunning := and $pod (not (dig "metadata" "deletionTimestamp" "" $pod)) .Release.IsUpgrade -}}
  {{- if not (or $isRunning (lookup "apps/v1" "StatefulSet" .Release.Namespace $name)) -}}
    {{- $claims = include "grove.claims" . | fromJsonArray -}}
  {{- end -}}
{{- end -}}
{{- range until (int .Values.replicas) -}}{{- $claims = without $claims (printf "data-%s-%d" $name .) -}}{{- end -}}
{{- with $set := include "grove.listeners" . -}}
  {{- range until (int $.Values.listeners.replicas) -}}{{- $claims = without $claims (printf "data-%s-%d" $set .) -}}{{- end -}}
{{- end -}}
{{ toJson $claims }}
{{- end }}

{{/* Kept claims hold the old member list. The leader removes surplus members, but only a majority can elect one. */}}
{{- define "grove.checkKeptClaims" -}}
{{- $v := .Values -}}
{{- if $v.restore.from -}}
  {{- with include "grove.claims" . | fromJsonArray -}}
    {{- fail (printf "restore.from needs empty volumes, but the claim %s is left from an earlier ensemble. Clear restore.from to continue with its data, or delete the claims of all its members." (first .)) -}}
  {{- end -}}
{{- end -}}
{{- $voters := 0 -}}
{{- $surplus := include "grove.surplusClaims" . | fromJsonArray -}}
{{- range $surplus -}}
  {{- if not (hasPrefix (printf "data-%s-listeners-" (include "grove.fullname" $)) .) -}}
    {{- $voters = regexFind "[0-9]+$" . | atoi | add1 | max $voters -}}
  {{- else if not $v.listeners.enabled -}}
    {{- fail (printf "The claim %s is left from a listener, which may still be in the member list. Install with listeners.enabled=true,listeners.replicas=0 to remove the listeners, and disable them afterwards. If they have already left the ensemble, delete their claims instead." .) -}}
  {{- end -}}
{{- end -}}
{{- if and $voters (or (not $v.changeMembers) (ge $voters (mul 2 $v.replicas))) -}}
  {{- fail (printf "replicas is %v, but an earlier release has left the claims of more members: %s. Without them the ensemble may have no majority. Install with the earlier number of replicas, and lower it afterwards. If these members have already left the ensemble, delete their claims instead." $v.replicas (join ", " $surplus)) -}}
{{- end -}}
{{- end }}

{{/* The storage class, secrets, claims and service account exist. Call with the root's values and the StatefulSet as set. */}}
{{- define "grove.checkReferences" -}}
{{- /* Volumes outlive their storage class, and pods run without a pull secret: an upgrade only checks new names. */ -}}
{{- $inUse := list (dig "spec" "volumeClaimTemplates" list .set) (dig "spec" "template" "spec" "imagePullSecrets" list .set) | toJson -}}
{{- $class := include "grove.storageClass" . | trimPrefix "-" -}}
{{- if and $class (not (contains (printf "\"storageClassName\":%q" $class) $inUse)) -}}
  {{- $classes := list -}}
  {{- range (lookup "storage.k8s.io/v1" "StorageClass" "" "").items -}}
    {{- $classes = append $classes .metadata.name -}}
  {{- end -}}
  {{- if and $classes (not (has $class $classes)) -}}
    {{- fail (printf "storage.class is %s, but the cluster has no such storage class. It has: %s." $class (join ", " $classes)) -}}
  {{- end -}}
{{- end -}}
{{- $claims := dict "restore.from" (include "grove.restoreClaim" .) "backup.claim" (ternary .Values.backup.claim "" (not (empty .Values.backup.schedule))) -}}
{{- $account := .Values.serviceAccount.create | ternary "" (include "grove.serviceAccount" .) -}}
{{- /* A parent chart may create them in the same step. */ -}}
{{- $isNeeded := and .Chart.IsRoot (or .Values.superuser.secret .Values.monitoring.secret .Values.tls.secret .Values.image.pullSecrets $account (compact (values $claims))) -}}
{{- if $isNeeded -}}{{- if include "grove.seesCluster" . -}}
  {{- if $account -}}{{- if not (lookup "v1" "ServiceAccount" .Release.Namespace $account) -}}
    {{- fail (printf "serviceAccount.create is false, but namespace %s has no service account %s: create it first." .Release.Namespace $account) -}}
  {{- end -}}{{- end -}}
  {{- range $value, $name := $claims -}}
    {{- if $name -}}
      {{- if not (lookup "v1" "PersistentVolumeClaim" $.Release.Namespace $name) -}}
        {{- fail (printf "%s names the claim %s, but namespace %s has no such claim." $value $name $.Release.Namespace) -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
  {{- range .Values.image.pullSecrets -}}
    {{- if not (contains (dict "name" . | toJson) $inUse) -}}{{- include "grove.checkSecret" (list $ "image.pullSecrets" .) -}}{{- end -}}
  {{- end -}}
  {{- include "grove.checkSecret" (list . "superuser.secret" .Values.superuser.secret "GROVE_SUPER_DIGEST") -}}
  {{- if and .Values.superuser.secret (or .Values.policy (include "grove.isNew" .)) -}}
    {{- include "grove.checkSecret" (list . "superuser.secret" .Values.superuser.secret "GROVE_AUTH") -}}
  {{- end -}}
  {{- include "grove.checkSecret" (list . "monitoring.secret" .Values.monitoring.secret "username" "password") -}}
  {{- if .Values.tls.enabled -}}
    {{- include "grove.checkSecret" (list . "tls.secret" .Values.tls.secret "tls.crt" "tls.key" "ca.crt") -}}
  {{- end -}}
{{- end -}}{{- end -}}
{{- end }}

{{- define "grove.checkSecret" -}}
{{- $root := index . 0 -}}
{{- $value := index . 1 -}}
{{- $name := index . 2 -}}
{{- if $name -}}
  {{- $secret := lookup "v1" "Secret" $root.Release.Namespace $name -}}
  {{- if not $secret -}}
    {{- fail (printf "%s is %s, but namespace %s has no such secret: create it first." $value $name $root.Release.Namespace) -}}
  {{- end -}}
  {{- range $key := slice . 3 -}}
    {{- if not (hasKey ($secret.data | default dict) $key) -}}
      {{- fail (printf "The secret %s, named by %s, has no key %s." $name $value $key) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{- define "grove.checkStorage" -}}
{{- $storage := (index . 0).Values.storage -}}
{{- $name := include "grove.fullname" (index . 0) -}}
{{- $claim := (index (index . 1).spec.volumeClaimTemplates 0).spec -}}
{{- if ne (include "grove.bytes" $claim.resources.requests.storage) (include "grove.bytes" $storage.size) -}}
  {{- fail (printf "storage.size is %s, but the volumes were created with %s, and Kubernetes does not let a StatefulSet change that. Keep the old value, and expand the claims data-%s-0 and so on by hand if the storage class allows it." $storage.size $claim.resources.requests.storage $name) -}}
{{- end -}}
{{- $class := include "grove.claimClass" (index . 0) -}}
{{- $made := include "grove.classOfSet" (index . 1) -}}
{{- if ne $class $made -}}
  {{- fail (printf "storage.class is %q, but the volumes were created with %s, and Kubernetes does not let a StatefulSet change that." $class ($made | default "the default class")) -}}
{{- end -}}
{{- $metadata := (index (index . 1).spec.volumeClaimTemplates 0).metadata -}}
{{- /* A post-renderer or a webhook may have added further keys, so only those in the values are compared. */ -}}
{{- range $kind := list "labels" "annotations" -}}
  {{- range $key, $value := include "grove.texts" (get $storage $kind) | fromYaml -}}
    {{- if ne $value (dig $kind $key "" $metadata) -}}
      {{- fail (printf "storage.%s changes %s, and Kubernetes does not let a StatefulSet change that. First run `kubectl delete statefulset %s --cascade=orphan`, which keeps the pods and volumes, and change the existing claims by hand." $kind $key $name) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* Not empty when a pod does not follow replicas, because it was started with changeMembers=false. */}}
{{- define "grove.hasPodsByHand" -}}
{{- $root := index . 0 -}}
{{- $set := index . 1 -}}
{{- range $i := until (int $set.spec.replicas) -}}
  {{- $pod := lookup "v1" "Pod" $root.Release.Namespace (printf "%s-%d" $set.metadata.name $i) | default $set.spec.template -}}
  {{- range $pod.spec.containers -}}
    {{- if and (eq .name "grove") (not (contains "GROVE_KUBERNETES_API" (toJson .env))) -}}yes{{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* A pod may only go when its member has left: such a member has ended with exit code 6, and is not ready since. */}}
{{- define "grove.checkFewerMembers" -}}
{{- $root := index . 0 -}}
{{- $name := include "grove.fullname" $root -}}
{{- $now := (index . 1).spec.replicas | int -}}
{{- $wanted := $root.Values.replicas | int -}}
{{- $left := list -}}
{{- range $i := untilStep (sub $now 1 | int) (sub $wanted 1 | int) -1 -}}
  {{- $member := printf "%s-%d" $name $i -}}
  {{- $pod := lookup "v1" "Pod" $root.Release.Namespace $member -}}
  {{- $code := "" -}}
  {{- range ($pod.status | default dict).containerStatuses -}}
    {{- range list .state .lastState -}}
      {{- with (. | default dict).terminated -}}{{- $code = .exitCode | toString -}}{{- end -}}
    {{- end -}}
  {{- end -}}
  {{- if or (ne $code "6") (not (include "grove.isUnready" (list $root $i))) -}}{{- $left = append $left $member -}}{{- end -}}
{{- end -}}
{{- if $left -}}
  {{- $commands := list -}}
  {{- range $left -}}
    {{- $commands = append $commands (printf "kubectl exec -n %s %s-0 -- grove members remove %s --auth-file /var/lib/grove/data/operator.auth" $root.Release.Namespace $name .) -}}
  {{- end -}}
  {{- $first := ternary "These pods do not follow replicas yet: first upgrade the chart and the image without lowering it. Or run" "Run" $root.Values.changeMembers -}}
  {{- fail (printf "replicas is %d, but %s may still belong to the ensemble of %d: members have to leave before their pods do. %s this, wait until the pods have restarted, and try again:\n  %s\nIf `grove members list` does not show them, lower the number first: kubectl scale -n %s statefulset %s --replicas=%d" $wanted (join " and " $left) $now $first (join "\n  " $commands) $root.Release.Namespace $name $wanted) -}}
{{- end -}}
{{- end }}

{{/* Members only leave while those that stay are a majority of the new list, but their pods would go all the same. */}}
{{- define "grove.checkMajorityStays" -}}
{{- $root := index . 0 -}}
{{- $set := index . 1 -}}
{{- $wanted := int $root.Values.replicas -}}
{{- if lt $wanted (int $set.spec.replicas) -}}
  {{- $down := list -}}
  {{- range $i := until $wanted -}}
    {{- if include "grove.isUnready" (list $root $i) -}}{{- $down = append $down (printf "%s-%d" $set.metadata.name $i) -}}{{- end -}}
  {{- end -}}
  {{- if gt (mul 2 (len $down)) $wanted -}}
    {{- fail (printf "replicas is %d, but too few of the pods that would stay are ready: writes would stop without the others. Keep %d until these are ready: %s. If they can't be recovered, see docs/operate/recovery.md#on-kubernetes." $wanted (int $set.spec.replicas) (join ", " $down)) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/* Members are updated one by one, and have to reach each other meanwhile. */}}
{{- define "grove.checkTlsSteps" -}}
{{- $root := index . 0 -}}
{{- $set := index . 1 -}}
{{- $tls := $root.Values.tls -}}
{{- $settings := dig "metadata" "annotations" "grove.io/settings" "" $set.spec.template -}}
{{- $secret := "" -}}
{{- range $set.spec.template.spec.volumes -}}
  {{- if eq .name "tls" -}}
    {{- $secret = dig "secret" "secretName" "" . -}}
  {{- else if and (eq .name "config") (not $settings) -}}
    {{- /* As the plain manifests have them. */ -}}
    {{- $settings = lookup "v1" "ConfigMap" $root.Release.Namespace .configMap.name | dig "data" "grove.properties" "" -}}
  {{- end -}}
{{- end -}}
{{- if $settings -}}
  {{- $now := regexFind "(?m)^peer\\.tls\\.mode=[a-z]+" $settings | trimPrefix "peer.tls.mode=" | default "plain" | replace "off" "plain" -}}
  {{- $wanted := ternary $tls.members "plain" $tls.enabled -}}
  {{- if or (and (eq $now "plain") (eq $wanted "required")) (and (eq $now "required") (eq $wanted "plain")) -}}
    {{- fail (printf "TLS between members can't go from %s to %s in one step, because members are updated one by one. Set tls.enabled to true and tls.members to accept, wait until all pods are updated and ready, and then set the final mode. Or keep the current mode with %s." $now $wanted (ternary "tls.enabled=false" "tls.enabled=true" (eq $now "plain"))) -}}
  {{- end -}}
  {{- $next := include "grove.tlsSecret" $root -}}
  {{- $own := printf "^%s-certificate(-[0-9]+)?$" (include "grove.fullname" $root) -}}
  {{- if and (ne $now "plain") (ne $wanted "plain") (ne (regexMatch $own $secret) (regexMatch $own $next)) -}}
    {{- fail (printf "The certificate can't change from the secret %s to %s while members use it, because they would not trust each other. First set tls.members to accept, and then to plain, in two separate upgrades." $secret $next) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{- include "grove.checkValues" . }}
{{- include "grove.checkCluster" . }}
{{- include "grove.checkListeners" . }}
{{- $listeners := include "grove.listeners" . }}
{{- $sets := list . }}
{{- if $listeners }}
  {{- /* Listeners are made like voters, but get their data from the leader, and may run on other nodes. */}}
  {{- $values := deepCopy .Values }}
  {{- $_ := set $values.restore "from" "" }}
  {{- $_ := set $values "nodeSelector" (.Values.listeners.nodeSelector | default .Values.nodeSelector) }}
  {{- $sets = append $sets (dict "Values" $values "Release" .Release "Chart" .Chart "Files" .Files "Template" .Template) }}
{{- end }}
{{- range $place, $_ := $sets }}
{{- $listens := eq $place 1 }}
{{- $selector := include ($listens | ternary "grove.listenerSelector" "grove.selector") . }}
{{- $sameKind := include "grove.kindSelector" (list . $listens) }}
{{- if $listens }}
---
{{- end }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $listens | ternary $listeners (include "grove.fullname" .) }}
  namespace: {{ quote $.Release.Namespace }}
  labels:
    {{- include "grove.labels" . | nindent 4 }}
  {{- /* Argo CD does not compare hooks, so it would not notice a commit that changes only the policy's job. */}}
  {{- $policy := empty .Values.policy | ternary dict (dict "grove.io/policy" (toJson .Values.policy | sha256sum)) }}
  {{- include "grove.annotations" (list . $policy (.Chart.IsRoot | ternary dict (dict "grove.io/dependency" (dir .Template.BasePath)))) }}
spec:
  {{- if $listens }}
  replicas: {{ .Values.listeners.replicas }}
  {{- else }}
  # A new ensemble begins with GROVE_MEMBERS below: before the first start, change both.
  replicas: {{ .Values.replicas }}
  {{- end }}
  serviceName: {{ include "grove.fullname" . }}-members
  # All at once: a member alone can't become ready. Rolling updates still go one by one.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      {{- $selector | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (include "grove.texts" .Values.podLabels | fromYaml) (include "grove.labels" . | fromYaml) (fromYaml $selector) | toYaml | nindent 8 }}
      annotations:
        # Part of the pod, and no ConfigMap: a pod that an update has not reached restarts with the settings that it had.
        grove.io/settings: |
          {{- include "grove.settings" . | nindent 10 }}
        {{- with include "grove.issuers" . }}
        grove.io/issuers: |
          {{- . | nindent 10 }}
        {{- end }}
        {{- with mergeOverwrite (include "grove.texts" .Values.commonAnnotations | fromYaml) (include "grove.texts" .Values.podAnnotations | fromYaml) }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "grove.serviceAccount" . }}
      automountServiceAccountToken: false
      # Variables such as GROVE_PORT, made from the service's name, would be mistaken for settings.
      enableServiceLinks: false
      # With fewer replicas, a member serves for up to 30 s until the surplus members are removed.
      terminationGracePeriodSeconds: 60
      {{- include "grove.podSpec" . | nindent 6 }}
      affinity:
        {{- with .Values.affinity }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- if not (hasKey .Values.affinity "podAntiAffinity") }}
        podAntiAffinity:
          {{- if eq .Values.spread "required" }}
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                {{- $sameKind | nindent 16 }}
          {{- else }}
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  {{- $sameKind | nindent 18 }}
          {{- end }}
        {{- end }}
      topologySpreadConstraints:
        {{- range .Values.topologySpreadConstraints }}
        {{- list (merge (pick . "labelSelector" | default (dict "labelSelector" (fromYaml $sameKind))) .) | toYaml | nindent 8 }}
        {{- else }}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            {{- $sameKind | nindent 12 }}
        {{- end }}
      {{- with .Values.initContainers }}
      initContainers:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: grove
          image: {{ include "grove.image" . }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command:
            - /bin/bash
            - -euc
            - |
              {{- .Files.Get "scripts/api.sh" | trimSuffix "\n" | nindent 14 }}
              {{- if include "grove.publishesAuthority" . }}
              {{- if include "grove.ownsCertificate" . }}
              {{- .Files.Get "scripts/certificate.sh" | trimSuffix "\n" | nindent 14 }}
              {{- end }}
              {{- .Files.Get "scripts/authority.sh" | trimSuffix "\n" | nindent 14 }}
              {{- end }}
              {{- .Files.Get "scripts/prepare.sh" | trimSuffix "\n" | nindent 14 }}
              {{- .Files.Get "scripts/init.sh" | trimSuffix "\n" | nindent 14 }}
              {{- .Files.Get "scripts/start.sh" | trimSuffix "\n" | nindent 14 }}
            - start
          args: ["server"]
          env:
            # The name of the pod is the id of the member; its volume and its DNS name go with it.
            - name: GROVE_MEMBER
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: GROVE_MEMBERS
              value: >-
                {{ include "grove.members" . }}
            {{- if .Values.changeMembers }}
            # Members follow the number of replicas.
            - name: GROVE_KUBERNETES_API
              value: $(KUBERNETES_SERVICE_HOST):$(KUBERNETES_SERVICE_PORT)
            {{- end }}
            {{- with $listeners }}
            - name: GROVE_KUBERNETES_LISTENERS
              value: {{ . }}
            {{- end }}
            {{- if and (include "grove.usesApi" .) (not $listens) }}
            - name: INIT_CONFIG_MAP
              value: {{ include "grove.fullname" . }}-initialized
            - name: INITIALIZED
              valueFrom:
                configMapKeyRef:
                  name: {{ include "grove.fullname" . }}-initialized
                  key: initialized
                  optional: true
            {{- end }}
            {{- with include "grove.bootstrapPath" . }}
            - name: GROVE_BOOTSTRAP_CLOSED_PATH
              value: {{ . }}
            {{- end }}
            {{- with .Values.monitoring.secret }}
            - name: GROVE_ADMIN_PASSWORD
              valueFrom:
                secretKeyRef: {name: {{ quote . }}, key: password}
            {{- end }}
            {{- if .Values.zoneLabel }}
            - name: GROVE_ZONE
              {{- with get (include "grove.texts" .Values.nodeSelector | fromYaml) .Values.zoneLabel }}
              value: {{ quote . }}
              {{- else }}
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['{{ .Values.zoneLabel }}']
              {{- end }}
            {{- end }}
            {{- if and .Values.tokens.kubernetes (not (index .Values.settings "jwt.kubernetes.api")) }}
            - name: GROVE_JWT_KUBERNETES_API
              value: $(KUBERNETES_SERVICE_HOST):$(KUBERNETES_SERVICE_PORT)
            {{- end }}
            {{- if include "grove.ownsCertificate" . }}
            - name: CERTIFICATE_SECRET
              value: {{ include "grove.tlsSecret" . }}
            - name: CERTIFICATE_HOSTS
              value: {{ concat (include "grove.ownHosts" (list . "$(POD_NAMESPACE)") | splitList ",") .Values.tls.hosts | join "," | quote }}
            {{- end }}
            {{- if include "grove.publishesAuthority" . }}
            - name: CERTIFICATE_CONFIG_MAP
              value: {{ include "grove.connection" . }}
            {{- end }}
            - name: GROVE_CONFIG
              value: /etc/grove/grove.properties
            - name: GROVE_BACKUP_PLAN_FILE
              value: /etc/grove-backup/interval
            # For a restore. It is no value of the chart, so that no rollback can pause the members again.
            - name: PAUSED
              valueFrom:
                configMapKeyRef:
                  name: {{ include "grove.fullname" . }}-paused
                  key: paused
                  optional: true
            {{- with .Values.heap }}
            - name: GROVE_HEAP
              value: {{ . }}
            {{- end }}
            # Each new pod has a new address.
            {{- $route := "*-peer.$(POD_NAMESPACE).svc" }}
            {{- range $key, $value := dict "peer.route" $route "rejoin.ready.delay" "30s" "session.outage.grace" "75s" }}
            {{- if kindIs "invalid" (index $.Values.settings $key) }}
            - name: GROVE_{{ $key | upper | replace "." "_" }}
              value: {{ quote $value }}
            {{- end }}
            {{- end }}
            {{- /* Commands in this container need the member's properties for the network, TLS and Kerberos to connect. */}}
            {{- $shared := regexFindAll `\s-D((java|javax|jdk|sun)\.(net|security|tls)|zookeeper)\.\S+` (print " " .Values.javaOptions) -1 }}
            - name: GROVE_JAVA_OPTS
              value: {{ print "-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=2" (join "" $shared) | quote }}
            {{- with trim .Values.javaOptions }}
            - name: GROVE_SERVER_JAVA_OPTS
              value: {{ quote . }}
            {{- end }}
            {{- with include "grove.clientTls" . }}
            # For commands in this container, such as `grove status`. The certificate names no address.
            - name: GROVE_SERVERS
              value: localhost:4101
            {{- . | nindent 12 }}
            {{- end }}
            {{- range .Values.extraEnv }}
            {{- $text := pick . "value" | include "grove.texts" | fromYaml }}
            {{- list (merge $text (omit . "value")) | toYaml | nindent 12 }}
            {{- end }}
          {{- with .Values.superuser.secret }}
          envFrom:
            - secretRef:
                name: {{ . }}
          {{- end }}
          ports:
            - name: client
              protocol: TCP
              containerPort: 4101
            - name: peer
              protocol: TCP
              containerPort: 4102
            - name: raft
              protocol: TCP
              containerPort: 4103
            - name: admin
              protocol: TCP
              containerPort: 9290
            {{- range $name, $port := include "grove.ports" . | fromYaml }}
            - name: {{ $name }}
              protocol: TCP
              containerPort: {{ $port }}
            {{- end }}
          # None of the probes changes anything, and none but readiness depends on the other members.
          # A Java VM that starts on a busy node answers late. Killed and started again it would be no faster: ten minutes.
          startupProbe:
            httpGet:
              path: /livez
              port: admin
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 600
          livenessProbe:
            httpGet:
              path: /livez
              port: admin
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet:
              path: /readyz
              port: admin
            # After an outage, the service leads to no member before this probe has passed.
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 8
          lifecycle:
            preStop:
              # Lets the client service forget this member before it stops.
              exec:
                command: ["/bin/sleep", "3"]
          resources:
            {{- include "grove.resources" . | nindent 12 }}
          securityContext:
            {{- include "grove.securityContext" . | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /var/lib/grove
            - name: settings
              mountPath: /etc/grove
              readOnly: true
            - name: backup-files
              mountPath: /etc/grove-backup
              readOnly: true
            - name: tmp
              mountPath: /tmp
            {{- if or (include "grove.usesApi" .) .Values.tokens.kubernetes }}
            - name: grove-account
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
            {{- end }}
            {{- if include "grove.ownsCertificate" . }}
            - name: tls
              mountPath: /etc/grove-certificate
              readOnly: true
            - name: grove-tls-files
              mountPath: /etc/grove-tls
            {{- else if .Values.tls.enabled }}
            - name: tls
              mountPath: /etc/grove-tls
              readOnly: true
            {{- end }}
            {{- if include "grove.publishesAuthority" . }}
            - name: grove-published
              mountPath: /etc/grove-connection
              readOnly: true
            {{- end }}
            {{- if .Values.restore.from }}
            - name: restore
              mountPath: /restore
              readOnly: true
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
        {{- with .Values.extraContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      volumes:
        - name: settings
          downwardAPI:
            items:
              - path: grove.properties
                fieldRef:
                  fieldPath: metadata.annotations['grove.io/settings']
              {{- if include "grove.issuers" . }}
              - path: issuers.properties
                fieldRef:
                  fieldPath: metadata.annotations['grove.io/issuers']
              {{- end }}
        - name: backup-files
          configMap:
            name: {{ include "grove.fullname" . }}-backup
            # 0555.
            defaultMode: 365
            optional: true
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
        {{- if or (include "grove.usesApi" .) .Values.tokens.kubernetes }}
        - name: grove-account
          projected:
            sources:
              - serviceAccountToken:
                  path: token
              - configMap:
                  name: kube-root-ca.crt
              - downwardAPI:
                  items:
                    - path: namespace
                      fieldRef:
                        fieldPath: metadata.namespace
        {{- end }}
        {{- if include "grove.ownsCertificate" . }}
        # Links to the secret. At the first start copies, because the kubelet may show its content a minute late.
        - name: grove-tls-files
          emptyDir:
            medium: Memory
            sizeLimit: 1Mi
        {{- end }}
        {{- if include "grove.publishesAuthority" . }}
        - name: grove-published
          configMap:
            name: {{ include "grove.connection" . }}
            optional: true
        {{- end }}
        {{- if .Values.tls.enabled }}
        - name: tls
          secret:
            secretName: {{ include "grove.tlsSecret" . }}
        {{- end }}
        {{- if .Values.restore.from }}
        - name: restore
          persistentVolumeClaim:
            claimName: {{ include "grove.restoreClaim" . }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          {{- merge (fromYaml $selector) (include "grove.texts" .Values.storage.labels | fromYaml) | toYaml | nindent 10 }}
        {{- with include "grove.texts" .Values.storage.annotations | fromYaml }}
        annotations:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      spec:
        accessModes: ["ReadWriteOnce"]
        {{- with include "grove.storageClassName" . }}
        {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
{{- end }}

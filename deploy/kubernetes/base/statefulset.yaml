# Rendered by deploy/helm/render from the chart in deploy/helm/grove: change that.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: grove
  labels:
    app.kubernetes.io/name: grove
spec:
  # A new ensemble begins with GROVE_MEMBERS below: before the first start, change both.
  replicas: 3
  serviceName: grove-members
  # All at once: a member alone can't become ready. Rolling updates still go one by one.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      app.kubernetes.io/name: grove
  template:
    metadata:
      labels:
        app.kubernetes.io/name: grove
    spec:
      serviceAccountName: grove
      automountServiceAccountToken: false
      # Variables such as GROVE_PORT, made from the service's name, would be mistaken for settings.
      enableServiceLinks: false
      # With fewer replicas, a member serves for up to 30 s until the surplus members are removed.
      terminationGracePeriodSeconds: 60
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: grove
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: grove
      containers:
        - name: grove
          image: grove:0.3.0
          imagePullPolicy: IfNotPresent
          command:
            - /bin/bash
            - -euc
            - |
              # Runs a `grove` command that calls the Kubernetes API. The JVM option variables are unset, because agents and JMX ports
              # in them are meant for the member, and a port can be opened only once.
              pod_command() {
                env -u JAVA_TOOL_OPTIONS -u JDK_JAVA_OPTIONS -u _JAVA_OPTIONS /opt/grove/bin/grove "$@" \
                  --account=/var/run/secrets/kubernetes.io/serviceaccount "--api=$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT"
              }
              # Copies ca.crt into the ConfigMap that applications read. Additional flags can make it obtain the certificate first.
              certificate() {
                pod_command pod-certificate --folder=/etc/grove-tls "--config-map=$CERTIFICATE_CONFIG_MAP" "$@"
              }
              # If /etc/grove-backup/restore has left a backup here, restore from it. Once the member has been initialized, delete the
              # backup instead, so that it is never restored twice.
              if [[ -e /var/lib/grove/restore.grove ]]; then
                if grep -qsxE 'state=(initialised|outdated|removed)' /var/lib/grove/data/grove.member; then
                  rm /var/lib/grove/restore.grove
                else
                  export GROVE_RESTORE_FILE=/var/lib/grove/restore.grove
                fi
              fi
              [[ -z "${PAUSED:-}" ]] || exec perl /etc/grove-backup/paused
              # Until the ConfigMap records an installation, this pod may be part of the first one, and may create the ensemble. The
              # record outlives the volumes, so pods that have lost them wait. The loop runs in the background, because a member with
              # data must be able to start while the Kubernetes API is unavailable.
              if [[ -n "${INIT_CONFIG_MAP:-}" && -z "${INITIALIZED:-}" ]]; then
                pause=2
                until pod_command pod-init "--config-map=$INIT_CONFIG_MAP" --data=/var/lib/grove/data; do
                  sleep "$pause"
                  ((pause > 1000)) || pause=$((pause * 2))
                done &
              fi
              # A removed member cannot start on its old data directory, for example after scaling from 5 replicas to 3 and back to 5.
              # Move that directory aside, so that the member rejoins with an empty one. An init container cannot do this, because it
              # does not run again on a container restart, and a member may learn of its removal only after it has started.
              folder=/var/lib/grove/data
              if grep -qsx state=removed "$folder/grove.member"; then
                rm -rf "$folder.removed"
                mv "$folder" "$folder.removed"
                echo "this member was removed: it starts with an empty data directory, and the old one is now $folder.removed"
              fi
              # After `kubectl scale`, GROVE_MEMBERS lacks the new pods. Add this pod by copying the first entry and changing the
              # name.
              if [[ ",$GROVE_MEMBERS" != *",$GROVE_MEMBER="* ]]; then
                first="${GROVE_MEMBERS%%,*}"
                export GROVE_MEMBERS="$GROVE_MEMBERS,$GROVE_MEMBER=$GROVE_MEMBER.${first#*.}"
              fi
              exec /opt/grove/bin/grove "$@"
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
                grove-0=grove-0.grove-members.$(POD_NAMESPACE).svc:4101:4102:4103,grove-1=grove-1.grove-members.$(POD_NAMESPACE).svc:4101:4102:4103,grove-2=grove-2.grove-members.$(POD_NAMESPACE).svc:4101:4102:4103
            # Members follow the number of replicas.
            - name: GROVE_KUBERNETES_API
              value: $(KUBERNETES_SERVICE_HOST):$(KUBERNETES_SERVICE_PORT)
            - name: INIT_CONFIG_MAP
              value: grove-initialized
            - name: INITIALIZED
              valueFrom:
                configMapKeyRef:
                  name: grove-initialized
                  key: initialized
                  optional: true
            - name: GROVE_CONFIG
              value: /etc/grove/grove.properties
            - name: GROVE_BACKUP_PLAN_FILE
              value: /etc/grove-backup/interval
            # For a restore. It is no value of the chart, so that no rollback can pause the members again.
            - name: PAUSED
              valueFrom:
                configMapKeyRef:
                  name: grove-paused
                  key: paused
                  optional: true
            # Each new pod has a new address.
            - name: GROVE_PEER_ROUTE
              value: "*-peer.$(POD_NAMESPACE).svc"
            - name: GROVE_REJOIN_READY_DELAY
              value: "30s"
            - name: GROVE_SESSION_OUTAGE_GRACE
              value: "75s"
            - name: GROVE_JAVA_OPTS
              value: "-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=2"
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
            requests:
              cpu: 250m
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: data
              mountPath: /var/lib/grove
            - name: config
              mountPath: /etc/grove
              readOnly: true
            - name: backup-files
              mountPath: /etc/grove-backup
              readOnly: true
            - name: tmp
              mountPath: /tmp
            - name: grove-account
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
      volumes:
        - name: config
          configMap:
            name: grove
        - name: backup-files
          configMap:
            name: grove-backup
            # 0555.
            defaultMode: 365
            optional: true
        - name: tmp
          emptyDir:
            sizeLimit: 256Mi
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
  volumeClaimTemplates:
    - metadata:
        name: data
        labels:
          app.kubernetes.io/name: grove
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 10Gi

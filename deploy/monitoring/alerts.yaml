# Alerts for Prometheus. What each one means and what to do: docs/operate/runbook.md.
#
# They group by the labels `job` and `namespace`, so one Prometheus can watch several ensembles: give each its own job,
# or its own namespace. The name of the job has to contain "grove": that is how members that answer no scrape are found.
groups:
  - name: grove
    rules:
      - alert: GroveNoLeader
        # A member that answers no scrape counts as one that does not lead.
        expr: max by (job, namespace) (grove_raft_leader or 0 * up{job=~".*grove.*"}) == 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has no leader"
          description: "No member leads. Nothing can be written, and linearizable reads wait."
          runbook_url: docs/operate/runbook.md#grovenoleader

      - alert: GroveNotScraped
        # Discovery drops pods that are Pending or gone, and with the last one all series that other alerts need. Only
        # the past shows that there was an ensemble, so this also fires after it was removed on purpose.
        expr: >-
          group by (job, namespace) (last_over_time(grove_raft_leader[3d]) or last_over_time(up{job=~".*grove.*"}[3d]))
          unless group by (job, namespace) (grove_raft_leader or up{job=~".*grove.*"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No member of {{ $labels.job }} is scraped"
          description: "All members have vanished from Prometheus. The ensemble may be down, and no other alert can fire."
          runbook_url: docs/operate/runbook.md#grovenotscraped

      - alert: GroveMemberDown
        # The leader knows its members also when they have vanished from the list of targets. Only where no leader
        # misses any, it counts that a target is down.
        expr: >-
          max by (job, namespace, peer) (grove_raft_follower_silence_seconds) > 60
          or on (job, namespace) max by (job, namespace, instance) (up{job=~".*grove.*"}) == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Member {{ $labels.peer }}{{ $labels.instance }} of {{ $labels.job }} is down"
          description: "It answers neither the leader nor, if it is named by an address, Prometheus."
          runbook_url: docs/operate/runbook.md#grovememberdown

      - alert: GroveNoSpareMember
        expr: >-
          max by (job, namespace) (grove_voters_spare) <= 0
          and on (job, namespace) max by (job, namespace) (grove_voters) > 1
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} stops writing when one more member fails"
          description: "So many voters are down that all of the others are needed for a majority."
          runbook_url: docs/operate/runbook.md#grovenosparemember

      - alert: GroveReplicasMismatch
        expr: max by (job, namespace) (grove_replicas_mismatched) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The members of {{ $labels.job }} are not the pods of its StatefulSets"
          description: "A member without a pod is still listed, a pod is no member, or that of a voter has no vote."
          runbook_url: docs/operate/runbook.md#grovereplicasmismatch

      - alert: GroveMemberNotReady
        expr: grove_member_ready == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Member {{ $labels.instance }} of {{ $labels.job }} runs, but is not ready"
          description: "Clients are not sent to it. Its page /readyz says why."
          runbook_url: docs/operate/runbook.md#grovemembernotready

      - alert: GroveStateDiffers
        expr: max by (job, namespace) (grove_digest_members_differing) > 0
        labels:
          severity: critical
        annotations:
          summary: "Members of {{ $labels.job }} have different data"
          description: "The digests of their states differ at the same zxid."
          runbook_url: docs/operate/runbook.md#grovestatediffers

      - alert: GroveElectionsOften
        # Changes of the term, and not its growth: a member that was added begins at 0.
        expr: max by (job, namespace) (changes(grove_raft_term[15m])) > 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} elects leaders again and again"
          description: "{{ $value }} elections in 15 minutes. Writes wait during each."
          runbook_url: docs/operate/runbook.md#groveelectionsoften

      - alert: GroveDiskSlow
        expr: >-
          histogram_quantile(0.99,
          sum by (job, namespace, instance, le) (rate(grove_raft_log_fsync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} of {{ $labels.job }} is slow"
          description: "One in a hundred log entries takes {{ $value | humanizeDuration }} or more to reach it."
          runbook_url: docs/operate/runbook.md#grovediskslow

      - alert: GroveDiskStalled
        expr: grove_disk_stalled_seconds > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.instance }} of {{ $labels.job }} does not answer"
          description: "A write has not returned for {{ $value | humanizeDuration }}."
          runbook_url: docs/operate/runbook.md#grovediskstalled

      - alert: GroveDiskFillsUp
        # Less than three hours say nothing about a day: a new member first fills its log. The second part is for a disk
        # that was small or full from the start. The metric is -1 until a member has looked.
        expr: >-
          predict_linear(grove_disk_free_bytes[6h], 86400) < 0 and grove_disk_free_bytes offset 3h >= 0
          or grove_disk_free_bytes >= 0 and grove_disk_free_bytes < 256 * 1024 * 1024
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} of {{ $labels.job }} fills up"
          description: "It is full within a day, or has less than 256 MiB left. The member ends before it is full."
          runbook_url: docs/operate/runbook.md#grovediskfillsup

      - alert: GroveOverloaded
        expr: sum by (job, namespace, instance, limit) (rate(grove_overloaded_total[5m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} refuses requests"
          description: "Clients get OVERLOADED, because the limit {{ $labels.limit }} is reached."
          runbook_url: docs/operate/runbook.md#groveoverloaded

      - alert: GroveTenantNearLimit
        expr: >-
          max by (job, namespace, tenant, resource) (grove_tenant_use{resource!="requests"} / grove_tenant_limit) > 0.8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The tenant {{ $labels.tenant }} of {{ $labels.job }} nears its limit on {{ $labels.resource }}"
          description: "It uses {{ $value | humanizePercentage }} of the limit, and gets no more beyond it."
          runbook_url: docs/operate/runbook.md#grovetenantnearlimit

      - alert: GroveTenantThrottled
        expr: >-
          sum by (job, namespace, tenant)
          (rate(grove_tenant_delayed_total[5m]) + rate(grove_tenant_refused_total[5m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The tenant {{ $labels.tenant }} of {{ $labels.job }} is throttled"
          description: "Its requests wait or are refused, because it is at a limit on requests, sessions or watches."
          runbook_url: docs/operate/runbook.md#grovetenantthrottled

      - alert: GroveSnapshotFails
        expr: increase(grove_raft_snapshots_failed_total[30m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} can't write snapshots"
          description: "Its log grows until one succeeds."
          runbook_url: docs/operate/runbook.md#grovesnapshotfails

      - alert: GroveCertificateEnds
        expr: grove_certificate_remaining_seconds < 14 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "A certificate of {{ $labels.instance }} of {{ $labels.job }} ends soon"
          description: "In {{ $value | humanizeDuration }}. Then clients or members refuse to connect."
          runbook_url: docs/operate/runbook.md#grovecertificateends

      - alert: GroveBackupOld
        # The newest one counts, whichever member has made it. Members without a schedule show NaN, which min leaves out.
        # The age is +Inf while a job, such as that of the Helm chart, has never reported a backup.
        expr: min by (job, namespace) (grove_backup_age_seconds / grove_backup_interval_seconds) > 1.1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has no recent backup"
          description: >-
            {{ if gt $value 1e9 }}None has succeeded.{{ else }}The newest one is {{ $value | humanize }} times as old as
            planned.{{ end }}
          runbook_url: docs/operate/runbook.md#grovebackupold

      - alert: GroveContinuousBackupLags
        # The lag is +Inf until the files can restore anything. A process that is dead answers no scrape.
        expr: >-
          grove_continuous_backup_lag_seconds > 60
          or grove_continuous_backup_copy_lag_seconds > 60
          or up{job=~".*continuous-backup.*"} == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The continuous backup at {{ $labels.instance }} lags"
          description: "Its files, or their copy, lack more than the last minute, or the process does not answer."
          runbook_url: docs/operate/runbook.md#grovecontinuousbackuplags

      - alert: GroveSessionsNearLimit
        expr: max by (job, namespace) (grove_sessions / grove_sessions_limit) > 0.9
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has almost as many sessions as it allows"
          description: "{{ $value | humanizePercentage }} of sessions.max. At the limit no client can open one."
          runbook_url: docs/operate/runbook.md#grovesessionsnearlimit

      - alert: GroveStateNearLimit
        expr: max by (job, namespace) (grove_state_bytes / grove_state_limit_bytes) > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has almost as much data as it allows"
          description: "{{ $value | humanizePercentage }} of state.bytes.max. At the limit, writes that add data fail."
          runbook_url: docs/operate/runbook.md#grovestatenearlimit

      - alert: GroveMixedVersions
        expr: count by (job, namespace) (count by (job, namespace, version, commit) (grove_build_info)) > 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The members of {{ $labels.job }} run different programs"
          description: "They report {{ $value }} versions or commits. An upgrade may have stopped halfway."
          runbook_url: docs/operate/runbook.md#grovemixedversions

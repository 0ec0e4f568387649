# Alerts for Prometheus. What each one means and what to do: docs/operate/runbook.md.
#
# They group by the labels `job` and `namespace`, so one Prometheus can watch several ensembles: give each its own job,
# or its own namespace. The name of the job has to contain "grove": that is how members that answer no scrape are found.
#
# A member that is cut off or catching up reports stale usage and membership, so alerts on those values ignore it.
# If no member is in contact, they use all members, so that an election does not resolve them.
groups:
  - name: grove
    rules:
      - alert: GroveNoLeader
        # A member that answers no scrape counts as one that does not lead, unless a follower is in contact with it.
        expr: >-
          max by (job, namespace) (grove_raft_leader or 0 * up{job=~".*grove.*"}) == 0
          unless on (job, namespace) grove_member_in_contact == 1
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has no leader"
          description: "No member is the leader. Writes and linearizable reads are unavailable."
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
          summary: "No member of {{ $labels.job }} is being scraped"
          description: "Prometheus has no targets for the ensemble. It may be down, and no other alert can fire."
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
          description: "The member does not respond to the leader or, if an address is shown, to Prometheus scrapes."
          runbook_url: docs/operate/runbook.md#grovememberdown

      - alert: GroveNoSpareMember
        # Only the leader reports spare voters, so this alert resolves while there is no leader.
        expr: max by (job, namespace) (grove_voters_spare and grove_voters > 1) <= 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} loses its quorum if one more member fails"
          description: "All remaining voters are needed for a majority."
          runbook_url: docs/operate/runbook.md#grovenosparemember

      - alert: GroveLinkBroken
        # All members miss one that is down, which has its own alert, so this one waits until the leader hears all.
        expr: >-
          grove_links_broken > 0
          unless on (job, namespace) grove_raft_follower_silence_seconds > 60
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} cannot connect to another member"
          description: "The next restart or election may stop all writes. grove doctor names the link and the reason."
          runbook_url: docs/operate/runbook.md#grovelinkbroken

      - alert: GroveRestartWouldFail
        expr: grove_restart_problems > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} would not come back after a restart"
          description: "It has a problem with its {{ $labels.cause }}. grove doctor and the member's log give the details."
          runbook_url: docs/operate/runbook.md#groverestartwouldfail

      - alert: GroveReplicasMismatch
        expr: >-
          max by (job, namespace) (grove_replicas_mismatched unless on (job, namespace, instance)
          (grove_member_in_contact == 0 and on (job, namespace) grove_member_in_contact == 1)) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The members of {{ $labels.job }} do not match its StatefulSet pods"
          description: "A member has no pod, a pod is not a member, or a voter's pod has no vote."
          runbook_url: docs/operate/runbook.md#grovereplicasmismatch

      - alert: GroveMemberNotReady
        expr: grove_member_ready == 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Member {{ $labels.instance }} of {{ $labels.job }} is running but not ready"
          description: "Clients are not routed to the member. Its /readyz endpoint gives the reason."
          runbook_url: docs/operate/runbook.md#grovemembernotready

      - alert: GroveStateDiffers
        expr: max by (job, namespace) (grove_digest_members_differing) > 0
        labels:
          severity: critical
        annotations:
          summary: "Members of {{ $labels.job }} have different data"
          description: "The members' state digests differ at the same zxid."
          runbook_url: docs/operate/runbook.md#grovestatediffers

      - alert: GroveElectionsOften
        # Changes of the term, and not its growth: a member that was added begins at 0.
        expr: max by (job, namespace) (changes(grove_raft_term[15m])) > 3
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has frequent leader elections"
          description: "{{ $value }} elections in 15 minutes. Writes pause during each election."
          runbook_url: docs/operate/runbook.md#groveelectionsoften

      - alert: GroveCommitStalled
        # A leader that is replaced causes no alert, unless its successors stall too. Their elections do not end it.
        expr: max by (job, namespace) (grove_raft_commit_stalled_seconds > grove_raft_progress_bound_seconds)
        for: 10s
        keep_firing_for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} commits no writes"
          description: "The leader has had writes for {{ $value | humanizeDuration }} without committing any."
          runbook_url: docs/operate/runbook.md#grovecommitstalled

      - alert: GroveDiskSlow
        expr: >-
          histogram_quantile(0.99,
          sum by (job, namespace, instance, le) (rate(grove_raft_log_fsync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "The disk of {{ $labels.instance }} of {{ $labels.job }} is slow"
          description: "The p99 fsync latency of the log is {{ $value | humanizeDuration }}."
          runbook_url: docs/operate/runbook.md#grovediskslow

      - alert: GroveDiskStalled
        expr: grove_disk_stalled_seconds > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "The disk of {{ $labels.instance }} of {{ $labels.job }} has stalled"
          description: "A disk write has been blocked for {{ $value | humanizeDuration }}."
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
          summary: "The disk of {{ $labels.instance }} of {{ $labels.job }} is filling up"
          description: "It will be full within a day, or has under 256 MiB free. The member exits before it is full."
          runbook_url: docs/operate/runbook.md#grovediskfillsup

      - alert: GroveOverloaded
        expr: sum by (job, namespace, instance, limit) (rate(grove_overloaded_total[5m])) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} is rejecting requests"
          description: "Clients get OVERLOADED, because the limit {{ $labels.limit }} is reached."
          runbook_url: docs/operate/runbook.md#groveoverloaded

      - alert: GroveTenantNearLimit
        # Each member counts its own watches, so the count is never stale.
        expr: >-
          max by (job, namespace, tenant, resource) (grove_tenant_use{resource="watches"} / grove_tenant_limit
          or grove_tenant_use{resource!="requests"} / grove_tenant_limit unless on (job, namespace, instance)
          (grove_member_in_contact == 0 and on (job, namespace) grove_member_in_contact == 1)) > 0.8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "Tenant {{ $labels.tenant }} of {{ $labels.job }} is near its limit on {{ $labels.resource }}"
          description: "The tenant uses {{ $value | humanizePercentage }} of the limit. Requests beyond it fail."
          runbook_url: docs/operate/runbook.md#grovetenantnearlimit

      - alert: GroveTenantThrottled
        expr: >-
          sum by (job, namespace, tenant)
          (rate(grove_tenant_delayed_total[5m]) + rate(grove_tenant_refused_total[5m])) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "Tenant {{ $labels.tenant }} of {{ $labels.job }} is throttled"
          description: "The tenant's requests are delayed or rejected by its rate, session or watch limit."
          runbook_url: docs/operate/runbook.md#grovetenantthrottled

      - alert: GroveSnapshotFails
        expr: increase(grove_raft_snapshots_failed_total[30m]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} can't write snapshots"
          description: "The member's log grows until a snapshot succeeds."
          runbook_url: docs/operate/runbook.md#grovesnapshotfails

      - alert: GroveCertificateEnds
        expr: grove_certificate_remaining_seconds < 14 * 86400
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "A certificate of {{ $labels.instance }} of {{ $labels.job }} expires soon"
          description: "It expires in {{ $value | humanizeDuration }}. After that, TLS connections fail."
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
            {{ if gt $value 1e9 }}No backup has succeeded.{{ else }}The newest backup is {{ $value | humanize }} backup
            intervals old.{{ end }}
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
          summary: "The continuous backup at {{ $labels.instance }} is lagging"
          description: "The backup or its copy is more than a minute behind, or the process is down."
          runbook_url: docs/operate/runbook.md#grovecontinuousbackuplags

      - alert: GroveSessionsNearLimit
        expr: >-
          max by (job, namespace) (grove_sessions / grove_sessions_limit unless on (job, namespace, instance)
          (grove_member_in_contact == 0 and on (job, namespace) grove_member_in_contact == 1)) > 0.9
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} is near its session limit"
          description: "{{ $value | humanizePercentage }} of sessions.max. At the limit, new sessions are rejected."
          runbook_url: docs/operate/runbook.md#grovesessionsnearlimit

      - alert: GroveStateNearLimit
        expr: >-
          max by (job, namespace) (grove_state_bytes / grove_state_limit_bytes unless on (job, namespace, instance)
          (grove_member_in_contact == 0 and on (job, namespace) grove_member_in_contact == 1)) > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} is near its state size limit"
          description: "{{ $value | humanizePercentage }} of state.bytes.max. At the limit, writes that add data fail."
          runbook_url: docs/operate/runbook.md#grovestatenearlimit

      - alert: GroveCapacityNearLimit
        expr: grove_capacity_ensemble_share >= 0.6
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} is near its limit on {{ $labels.resource }}"
          description: "If a rolling restart moves all clients to it, it may reject new sessions or watches."
          runbook_url: docs/operate/runbook.md#grovecapacitynearlimit

      - alert: GroveWatchesRejected
        # The second part covers rejections between a member's start and its first scrape, which show no increase.
        expr: >-
          increase(grove_overloaded_total{limit=~"watches|watches_bytes|watch_streams|tenant_watches"}[15m]) > 0
          or grove_overloaded_total{limit=~"watches|watches_bytes|watch_streams|tenant_watches"} > 0
          and on (job, namespace, instance) process_uptime_seconds < 900
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} of {{ $labels.job }} has rejected watches"
          description: "The limit {{ $labels.limit }} was reached. Clients that ignore the error miss changes."
          runbook_url: docs/operate/runbook.md#grovewatchesrejected

      - alert: GroveMixedVersions
        expr: count by (job, namespace) (count by (job, namespace, version, commit) (grove_build_info)) > 1
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The members of {{ $labels.job }} run different versions"
          description: "They report {{ $value }} versions or commits. An upgrade may have stopped halfway."
          runbook_url: docs/operate/runbook.md#grovemixedversions

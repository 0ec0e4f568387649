# At least two tests for each alert of alerts.yaml, named after it: one in which it fires, alone, and one in which it
# stays silent, as close to it as possible. Run them in this folder: promtool test rules alerts_test.yaml
rule_files:
  - alerts.yaml
evaluation_interval: 30s
tests:
  # m1 leads for a minute; m2 answers no scrape.
  - name: "GroveNoLeader fires"
    interval: 30s
    input_series:
      - series: 'grove_raft_leader{job="grove", instance="m1"}'
        values: '1x2 0x10'
      - series: 'grove_member_in_contact{job="grove", instance="m1"}'
        values: '1x2 0x10'
      - series: 'up{job="grove", instance="m2"}'
        values: '0x12'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - labels: '{alertname="GroveNoLeader"}'
            value: 1
  # Another member is elected 30 s later.
  - name: "GroveNoLeader is silent"
    interval: 30s
    input_series:
      - series: 'grove_raft_leader{job="grove", instance="m1"}'
        values: '1 0x12'
      - series: 'grove_raft_leader{job="grove", instance="m2"}'
        values: '0 0 1x11'
      - series: 'up{job="grove", instance="m2"}'
        values: '1x12'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples: []
  # The leader's certificate has expired, so it answers no scrape. Its connections to the followers still work.
  - name: "GroveNoLeader is silent while a follower is in contact"
    interval: 30s
    input_series:
      - series: 'up{job="grove", instance="m1"}'
        values: '0x8'
      - series: 'grove_raft_leader{job="grove", instance="m2"}'
        values: '0x8'
      - series: 'grove_member_in_contact{job="grove", instance="m2"}'
        values: '1x8'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: []
  # Namespace a runs. The members in b vanish, those in c never answered, and the job of d lacks "grove" in its name.
  - name: "GroveNotScraped fires"
    interval: 1m
    input_series:
      - series: 'grove_raft_leader{job="grove", namespace="a", instance="m1"}'
        values: '1x5'
      - series: 'grove_raft_leader{job="grove", namespace="b", instance="m1"}'
        values: '1 1 stale'
      - series: 'up{job="grove", namespace="b", instance="m1"}'
        values: '1 1 stale'
      - series: 'up{job="grove", namespace="c", instance="m1"}'
        values: '0 stale'
      - series: 'grove_raft_leader{job="pods", namespace="d", instance="m1"}'
        values: '1 1 stale'
    promql_expr_test:
      - expr: count by (alertname, namespace) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - labels: '{alertname="GroveNotScraped", namespace="b"}'
            value: 1
          - labels: '{alertname="GroveNotScraped", namespace="c"}'
            value: 1
          - labels: '{alertname="GroveNotScraped", namespace="d"}'
            value: 1
  # The only pod returns with another address after 90 s. A target of another program vanishes.
  - name: "GroveNotScraped is silent"
    interval: 30s
    input_series:
      - series: 'grove_raft_leader{job="grove", instance="old"}'
        values: '1 stale'
      - series: 'grove_raft_leader{job="grove", instance="new"}'
        values: '_x4 1x20'
      - series: 'up{job="shop", instance="s1"}'
        values: '1 stale'
    promql_expr_test:
      - expr: count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[10m]))
        eval_time: 10m
        exp_samples: []
  # The leader misses m2, which also answers no scrape: one alert, not two.
  - name: "GroveMemberDown fires"
    interval: 30s
    input_series:
      - series: 'grove_raft_leader{job="grove", instance="m1"}'
        values: '1x20'
      - series: 'grove_raft_follower_silence_seconds{job="grove", instance="m1", peer="m2"}'
        values: '0 30 60 90+30x17'
      - series: 'up{job="grove", instance="m2"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples:
          - labels: '{alertname="GroveMemberDown"}'
            value: 1
  # It was updated, and is back after four minutes.
  - name: "GroveMemberDown is silent"
    interval: 30s
    input_series:
      - series: 'grove_raft_leader{job="grove", instance="m1"}'
        values: '1x20'
      - series: 'grove_raft_follower_silence_seconds{job="grove", instance="m1", peer="m2"}'
        values: '0 30 60 90 120 150 180 210 240 0x11'
      - series: 'up{job="grove", instance="m2"}'
        values: '0x8 1x11'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
  - name: "GroveNoSpareMember fires"
    interval: 30s
    input_series:
      - series: 'grove_voters{job="grove", instance="m1"}'
        values: '3x20'
      - series: 'grove_voters_spare{job="grove", instance="m1"}'
        values: '1 0x19'
      - series: 'grove_voters_spare{job="grove", instance="m2"}'
        values: '_x9 NaN NaN NaN NaN NaN NaN NaN'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - labels: '{alertname="GroveNoSpareMember"}'
            value: 1
  # Of five members one is down; another ensemble has a single member.
  - name: "GroveNoSpareMember is silent"
    interval: 30s
    input_series:
      - series: 'grove_voters{job="grove", instance="m1"}'
        values: '5x20'
      - series: 'grove_voters_spare{job="grove", instance="m1"}'
        values: '2 1x19'
      - series: 'grove_voters{job="grove-alone", instance="a1"}'
        values: '1x20'
      - series: 'grove_voters_spare{job="grove-alone", instance="a1"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 9m
        exp_samples: []
  - name: "GroveReplicasMismatch fires"
    interval: 30s
    input_series:
      - series: 'grove_replicas_mismatched{job="grove", instance="m1"}'
        values: '0 2x30'
      - series: 'grove_replicas_mismatched{job="grove", instance="m2"}'
        values: '_x22 NaN NaN NaN'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - labels: '{alertname="GroveReplicasMismatch"}'
            value: 1
  - name: "GroveReplicasMismatch is silent"
    interval: 30s
    input_series:
      - series: 'grove_replicas_mismatched{job="grove", instance="m1"}'
        values: '2x8 0x22'
      - series: 'grove_replicas_mismatched{job="grove", instance="m2"}'
        values: '_x22 NaN NaN NaN'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: "GroveMemberNotReady fires"
    interval: 30s
    input_series:
      - series: 'grove_member_ready{job="grove", instance="m1"}'
        values: '1 0x30'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - labels: '{alertname="GroveMemberNotReady"}'
            value: 1
  # It reads a long log at its start.
  - name: "GroveMemberNotReady is silent"
    interval: 30s
    input_series:
      - series: 'grove_member_ready{job="grove", instance="m1"}'
        values: '1 0x15 1x15'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []
  - name: "GroveStateDiffers fires"
    interval: 30s
    input_series:
      - series: 'grove_digest_members_differing{job="grove", instance="m1"}'
        values: '0 1x3'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - labels: '{alertname="GroveStateDiffers"}'
            value: 1
  - name: "GroveStateDiffers is silent"
    interval: 30s
    input_series:
      - series: 'grove_digest_members_differing{job="grove", instance="m1"}'
        values: '0x4'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
  - name: "GroveElectionsOften fires"
    interval: 30s
    input_series:
      - series: 'grove_raft_term{job="grove", instance="m1"}'
        values: '1+1x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - labels: '{alertname="GroveElectionsOften"}'
            value: 1
  # A member is added, and two updates of leaders follow.
  - name: "GroveElectionsOften is silent"
    interval: 30s
    input_series:
      - series: 'grove_raft_term{job="grove", instance="m1"}'
        values: '0 0 7x10 8x10 9x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: "GroveDiskSlow fires"
    interval: 30s
    input_series:
      - series: 'grove_raft_log_fsync_seconds_bucket{job="grove", instance="m1", le="0.064"}'
        values: '0+98x60'
      - series: 'grove_raft_log_fsync_seconds_bucket{job="grove", instance="m1", le="0.256"}'
        values: '0+100x60'
      - series: 'grove_raft_log_fsync_seconds_bucket{job="grove", instance="m1", le="+Inf"}'
        values: '0+100x60'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - labels: '{alertname="GroveDiskSlow"}'
            value: 1
  # One in two hundred is slow.
  - name: "GroveDiskSlow is silent"
    interval: 30s
    input_series:
      - series: 'grove_raft_log_fsync_seconds_bucket{job="grove", instance="m1", le="0.064"}'
        values: '0+995x60'
      - series: 'grove_raft_log_fsync_seconds_bucket{job="grove", instance="m1", le="0.256"}'
        values: '0+1000x60'
      - series: 'grove_raft_log_fsync_seconds_bucket{job="grove", instance="m1", le="+Inf"}'
        values: '0+1000x60'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
  - name: "GroveCommitStalled fires"
    # The last sample is from an election between two stalled leaders.
    interval: 15s
    input_series:
      - series: 'grove_raft_commit_stalled_seconds{job="grove", instance="m1"}'
        values: '0 10+15x6 0'
      - series: 'grove_raft_progress_bound_seconds{job="grove", instance="m1"}'
        values: '4x10'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - labels: '{alertname="GroveCommitStalled"}'
            value: 1
  - name: "GroveCommitStalled is silent"
    # One leader is replaced in time, and the other ensemble has equally slow disks.
    interval: 15s
    input_series:
      - series: 'grove_raft_commit_stalled_seconds{job="grove", instance="m1"}'
        values: '0x7 5 0 0'
      - series: 'grove_raft_progress_bound_seconds{job="grove", instance="m1"}'
        values: '4x10'
      - series: 'grove_raft_commit_stalled_seconds{job="grove-slow", instance="m1"}'
        values: '5x10'
      - series: 'grove_raft_progress_bound_seconds{job="grove-slow", instance="m1"}'
        values: '34x10'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
  - name: "GroveDiskStalled fires"
    interval: 30s
    input_series:
      - series: 'grove_disk_stalled_seconds{job="grove", instance="m1"}'
        values: '0 10+30x5'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - labels: '{alertname="GroveDiskStalled"}'
            value: 1
  - name: "GroveDiskStalled is silent"
    interval: 30s
    input_series:
      - series: 'grove_disk_stalled_seconds{job="grove", instance="m1"}'
        values: '0 12 0x5'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
  # 10 GB an hour, and 42 GB left.
  - name: "GroveDiskFillsUp fires"
    interval: 1m
    input_series:
      - series: 'grove_disk_free_bytes{job="grove", instance="m1"}'
        values: '100e9-160e6x400'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6h
        exp_samples:
          - labels: '{alertname="GroveDiskFillsUp"}'
            value: 1
  # 1 GB an hour; the other one removes its old log again and again.
  - name: "GroveDiskFillsUp is silent"
    interval: 1m
    input_series:
      - series: 'grove_disk_free_bytes{job="grove", instance="m1"}'
        values: '-1 100e9-16e6x400'
      - series: 'grove_disk_free_bytes{job="grove", instance="m2"}'
        values: '9e9-1e7x99 9e9-1e7x99 9e9-1e7x99 9e9-1e7x99'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6h
        exp_samples: []
  - name: "GroveOverloaded fires"
    interval: 30s
    input_series:
      - series: 'grove_overloaded_total{job="grove", instance="m1", limit="requests"}'
        values: '0+1x60'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - labels: '{alertname="GroveOverloaded"}'
            value: 1
  # Once, for a moment.
  - name: "GroveOverloaded is silent"
    interval: 30s
    input_series:
      - series: 'grove_overloaded_total{job="grove", instance="m1", limit="requests"}'
        values: '0 0 500x60'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: []
  - name: "GroveSnapshotFails fires"
    interval: 30s
    input_series:
      - series: 'grove_raft_snapshots_failed_total{job="grove", instance="m1"}'
        values: '0x5 1x5'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - labels: '{alertname="GroveSnapshotFails"}'
            value: 1
  # One failed half an hour ago, and none since.
  - name: "GroveSnapshotFails is silent"
    interval: 30s
    input_series:
      - series: 'grove_raft_snapshots_failed_total{job="grove", instance="m1"}'
        values: '0x5 1x90'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples: []
  - name: "GroveCertificateEnds fires"
    interval: 1m
    input_series:
      - series: 'grove_certificate_remaining_seconds{job="grove", instance="m1"}'
        values: '1209000-60x200'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2h
        exp_samples:
          - labels: '{alertname="GroveCertificateEnds"}'
            value: 1
  # 15 days are left.
  - name: "GroveCertificateEnds is silent"
    interval: 1m
    input_series:
      - series: 'grove_certificate_remaining_seconds{job="grove", instance="m1"}'
        values: '1296000-60x200'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3h
        exp_samples: []
  # m2 cannot reach m3, which answers the leader.
  - name: "GroveLinkBroken fires"
    interval: 1m
    input_series:
      - series: 'grove_links_broken{job="grove", instance="m2"}'
        values: '1x20'
      - series: 'grove_raft_follower_silence_seconds{job="grove", instance="m1", peer="m3"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - labels: '{alertname="GroveLinkBroken"}'
            value: 1
  # m3 is down.
  - name: "GroveLinkBroken is silent"
    interval: 1m
    input_series:
      - series: 'grove_links_broken{job="grove", instance="m2"}'
        values: '1x20'
      - series: 'grove_raft_follower_silence_seconds{job="grove", instance="m1", peer="m3"}'
        values: '0+60x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing", alertname="GroveLinkBroken"})
        eval_time: 15m
        exp_samples: []
  # A certificate was installed without its key.
  - name: "GroveRestartWouldFail fires"
    interval: 1m
    input_series:
      - series: 'grove_restart_problems{job="grove", instance="m1", cause="certificates"}'
        values: '1x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - labels: '{alertname="GroveRestartWouldFail"}'
            value: 1
  # The key follows after eight minutes.
  - name: "GroveRestartWouldFail is silent"
    interval: 1m
    input_series:
      - series: 'grove_restart_problems{job="grove", instance="m1", cause="certificates"}'
        values: '0x5 1x8 0x10'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing", alertname="GroveRestartWouldFail"})
        eval_time: 15m
        exp_samples: []
  # The newest one is older than 26 h; m2 makes none.
  - name: "GroveBackupOld fires"
    interval: 1m
    input_series:
      - series: 'grove_backup_age_seconds{job="grove", instance="m1"}'
        values: '93600+60x200'
      - series: 'grove_backup_interval_seconds{job="grove", instance="m1"}'
        values: '86400x200'
      - series: 'grove_backup_age_seconds{job="grove", instance="m2"}'
        values: '_x70 NaN NaN'
      - series: 'grove_backup_interval_seconds{job="grove", instance="m2"}'
        values: '_x70 NaN NaN'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 100m
        exp_samples:
          - labels: '{alertname="GroveBackupOld"}'
            value: 1
  # m2 has made one.
  - name: "GroveBackupOld is silent"
    interval: 1m
    input_series:
      - series: 'grove_backup_age_seconds{job="grove", instance="m1"}'
        values: '93600+60x200'
      - series: 'grove_backup_age_seconds{job="grove", instance="m2"}'
        values: '3600+60x200'
      - series: 'grove_backup_interval_seconds{job="grove", instance="m1"}'
        values: '86400x200'
      - series: 'grove_backup_interval_seconds{job="grove", instance="m2"}'
        values: '86400x200'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 100m
        exp_samples: []
  # Both have a weekly job. That of a has never succeeded; that of b did so six days ago.
  - name: "GroveBackupOld fires for a job without a success"
    interval: 1m
    input_series:
      - series: 'grove_backup_age_seconds{job="grove", namespace="a", instance="m1"}'
        values: 'Inf+0x70'
      - series: 'grove_backup_interval_seconds{job="grove", namespace="a", instance="m1"}'
        values: '604800x70'
      - series: 'grove_backup_age_seconds{job="grove", namespace="b", instance="m1"}'
        values: '518400+60x70'
      - series: 'grove_backup_interval_seconds{job="grove", namespace="b", instance="m1"}'
        values: '604800x70'
    alert_rule_test:
      - alertname: GroveBackupOld
        eval_time: 61m
        exp_alerts:
          - exp_labels: {job: grove, namespace: a, severity: warning}
            exp_annotations:
              summary: grove has no recent backup
              description: No backup has succeeded.
              runbook_url: docs/operate/runbook.md#grovebackupold
  - name: "GroveContinuousBackupLags fires"
    interval: 1m
    input_series:
      - series: 'grove_continuous_backup_lag_seconds{job="continuous-backup", instance="behind"}'
        values: '5+60x10'
      - series: 'grove_continuous_backup_lag_seconds{job="continuous-backup", instance="empty"}'
        values: 'Inf+0x10'
      - series: 'grove_continuous_backup_lag_seconds{job="continuous-backup", instance="uncopied"}'
        values: '5x10'
      - series: 'grove_continuous_backup_copy_lag_seconds{job="continuous-backup", instance="uncopied"}'
        values: '5+60x10'
      - series: 'up{job="continuous-backup", instance="dead"}'
        values: '1 0x10'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - labels: '{alertname="GroveContinuousBackupLags"}'
            value: 4
  - name: "GroveContinuousBackupLags is silent"
    interval: 1m
    input_series:
      - series: 'grove_continuous_backup_lag_seconds{job="continuous-backup", instance="a"}'
        values: 'Inf Inf 3x8'
      - series: 'grove_continuous_backup_copy_lag_seconds{job="continuous-backup", instance="a"}'
        values: '2x10'
      - series: 'up{job="continuous-backup", instance="a"}'
        values: '1x4 0 1x5'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples: []
  - name: "GroveSessionsNearLimit fires"
    interval: 30s
    input_series:
      - series: 'grove_sessions{job="grove", instance="m1"}'
        values: '91000x40'
      - series: 'grove_sessions_limit{job="grove", instance="m1"}'
        values: '100000x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - labels: '{alertname="GroveSessionsNearLimit"}'
            value: 1
  - name: "GroveSessionsNearLimit is silent"
    interval: 30s
    input_series:
      - series: 'grove_sessions{job="grove", instance="m1"}'
        values: '89000x40'
      - series: 'grove_sessions_limit{job="grove", instance="m1"}'
        values: '100000x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples: []
  - name: "GroveStateNearLimit fires"
    interval: 30s
    input_series:
      - series: 'grove_state_bytes{job="grove", instance="m1"}'
        values: '81000x40'
      - series: 'grove_state_limit_bytes{job="grove", instance="m1"}'
        values: '100000x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - labels: '{alertname="GroveStateNearLimit"}'
            value: 1
  - name: "GroveStateNearLimit is silent"
    interval: 30s
    input_series:
      - series: 'grove_state_bytes{job="grove", instance="m1"}'
        values: '79000x40'
      - series: 'grove_state_limit_bytes{job="grove", instance="m1"}'
        values: '100000x40'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
  - name: "GroveCapacityNearLimit fires"
    interval: 30s
    input_series:
      - series: 'grove_capacity_ensemble_share{job="grove", instance="m1", resource="connections"}'
        values: '0.61x20'
      - series: 'grove_capacity_ensemble_share{job="grove", instance="m2", resource="watches_bytes"}'
        values: '1.5x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples:
          - labels: '{alertname="GroveCapacityNearLimit"}'
            value: 2
  - name: "GroveCapacityNearLimit is silent"
    interval: 30s
    input_series:
      - series: 'grove_capacity_ensemble_share{job="grove", instance="m1", resource="connections"}'
        values: '0.59x20'
      - series: 'grove_capacity_ensemble_share{job="grove", instance="m1", resource="watches_bytes"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []
  # One rejection each; that of m2 came before its first scrape.
  - name: "GroveWatchesRejected fires"
    interval: 30s
    input_series:
      - series: 'grove_overloaded_total{job="grove", instance="m1", limit="watches_bytes"}'
        values: '0x3 1x3'
      - series: 'grove_overloaded_total{job="grove", instance="m2", limit="watches"}'
        values: '1x7'
      - series: 'process_uptime_seconds{job="grove", instance="m2"}'
        values: '20+30x7'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - labels: '{alertname="GroveWatchesRejected"}'
            value: 2
  # Prometheus is new, and the rejected watches are old.
  - name: "GroveWatchesRejected is silent"
    interval: 30s
    input_series:
      - series: 'grove_overloaded_total{job="grove", instance="m1", limit="watches_bytes"}'
        values: '5x7'
      - series: 'grove_overloaded_total{job="grove", instance="m1", limit="requests"}'
        values: '0x3 1x3'
      - series: 'process_uptime_seconds{job="grove", instance="m1"}'
        values: '86400+30x7'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
  - name: "GroveMixedVersions fires"
    interval: 1m
    input_series:
      - series: 'grove_build_info{job="grove", instance="m1", version="0.2.0", commit="abc"}'
        values: '1x70'
      - series: 'grove_build_info{job="grove", instance="m2", version="0.2.0", commit="def"}'
        values: '1x70'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 62m
        exp_samples:
          - labels: '{alertname="GroveMixedVersions"}'
            value: 1
  # The upgrade of m2 ends within the hour, and its Java is another one.
  - name: "GroveMixedVersions is silent"
    interval: 1m
    input_series:
      - series: 'grove_build_info{job="grove", instance="m1", version="0.2.0", commit="abc", java="17"}'
        values: '1x70'
      - series: 'grove_build_info{job="grove", instance="m2", version="0.1.0-SNAPSHOT", java="17"}'
        values: '1x50 stale'
      - series: 'grove_build_info{job="grove", instance="m2", version="0.2.0", commit="abc", java="25"}'
        values: '_x51 1x19'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 62m
        exp_samples: []
  - name: "GroveTenantNearLimit fires"
    interval: 1m
    input_series:
      - series: 'grove_tenant_use{job="grove", instance="m1", tenant="a", resource="bytes"}'
        values: '81x20'
      - series: 'grove_tenant_limit{job="grove", instance="m1", tenant="a", resource="bytes"}'
        values: '100x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - labels: '{alertname="GroveTenantNearLimit"}'
            value: 1
  # It has no limit on znodes, and may use all its requests.
  - name: "GroveTenantNearLimit is silent"
    interval: 1m
    input_series:
      - series: 'grove_tenant_use{job="grove", instance="m1", tenant="a", resource="bytes"}'
        values: '79x20'
      - series: 'grove_tenant_limit{job="grove", instance="m1", tenant="a", resource="bytes"}'
        values: '100x20'
      - series: 'grove_tenant_use{job="grove", instance="m1", tenant="a", resource="znodes"}'
        values: '500x20'
      - series: 'grove_tenant_use{job="grove", instance="m1", tenant="a", resource="requests"}'
        values: '100x20'
      - series: 'grove_tenant_limit{job="grove", instance="m1", tenant="a", resource="requests"}'
        values: '100x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples: []
  - name: "GroveTenantThrottled fires"
    interval: 1m
    input_series:
      - series: 'grove_tenant_delayed_total{job="grove", instance="m1", tenant="a"}'
        values: '0+5x20'
      - series: 'grove_tenant_refused_total{job="grove", instance="m1", tenant="a"}'
        values: '0x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples:
          - labels: '{alertname="GroveTenantThrottled"}'
            value: 1
  # One burst of three minutes.
  - name: "GroveTenantThrottled is silent"
    interval: 1m
    input_series:
      - series: 'grove_tenant_delayed_total{job="grove", instance="m1", tenant="a"}'
        values: '0+500x3 1500x20'
      - series: 'grove_tenant_refused_total{job="grove", instance="m1", tenant="a"}'
        values: '0+5x3 15x20'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 18m
        exp_samples: []
  # m1 is cut off, and keeps its old values. m2 loses contact after 20 minutes, and m1 regains it after 40.
  - name: "Alerts on replicated state ignore a stale member while another is in contact"
    interval: 1m
    input_series:
      - series: 'grove_member_in_contact{job="grove", instance="m1"}'
        values: '0x40 1x4'
      - series: 'grove_member_in_contact{job="grove", instance="m2"}'
        values: '1x20 0x24'
      - series: 'grove_replicas_mismatched{job="grove", instance="m1"}'
        values: '2x45'
      - series: 'grove_sessions{job="grove", instance="m1"}'
        values: '91x45'
      - series: 'grove_sessions_limit{job="grove", instance="m1"}'
        values: '100x45'
      - series: 'grove_state_bytes{job="grove", instance="m1"}'
        values: '81x45'
      - series: 'grove_state_limit_bytes{job="grove", instance="m1"}'
        values: '100x45'
      - series: 'grove_tenant_use{job="grove", instance="m1", tenant="a", resource="bytes"}'
        values: '81x45'
      - series: 'grove_tenant_limit{job="grove", instance="m1", tenant="a", resource="bytes"}'
        values: '100x45'
      - series: 'grove_member_in_contact{job="grove", namespace="other", instance="m1"}'
        values: '0x45'
      - series: 'grove_member_in_contact{job="grove", namespace="other", instance="m2"}'
        values: '1x45'
    promql_expr_test:
      - expr: count(ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples: []
      - expr: count(ALERTS{alertstate="firing"})
        eval_time: 40m
        exp_samples:
          - labels: '{}'
            value: 4
      - expr: count(ALERTS{alertstate="firing"})
        eval_time: 45m
        exp_samples:
          - labels: '{}'
            value: 4
  # Watches are not replicated, so no other member reports them.
  - name: "GroveTenantNearLimit fires for watches across a loss of contact"
    interval: 1m
    input_series:
      - series: 'grove_member_in_contact{job="grove", instance="m1"}'
        values: '1x5 0 1x5'
      - series: 'grove_member_in_contact{job="grove", instance="m2"}'
        values: '1x12'
      - series: 'grove_tenant_use{job="grove", instance="m1", tenant="a", resource="watches"}'
        values: '81x12'
      - series: 'grove_tenant_limit{job="grove", instance="m1", tenant="a", resource="watches"}'
        values: '100x12'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 11m
        exp_samples:
          - labels: '{alertname="GroveTenantNearLimit"}'
            value: 1
  - name: "GroveNoSpareMember is silent for a single voter, although a stale member counts three"
    interval: 1m
    input_series:
      - series: 'grove_voters{job="grove", instance="m1"}'
        values: '1x7'
      - series: 'grove_voters_spare{job="grove", instance="m1"}'
        values: '0x7'
      - series: 'grove_voters{job="grove", instance="m2"}'
        values: '3x7'
      - series: 'grove_voters_spare{job="grove", instance="m2"}'
        values: 'NaN NaN NaN NaN NaN NaN NaN NaN'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 6m
        exp_samples: []

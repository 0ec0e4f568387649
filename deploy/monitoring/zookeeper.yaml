# Recording rules for Prometheus. They give Grove's metrics the names and units that ZooKeeper's documented alerts and
# its Grafana dashboard (10465) use. deploy/monitoring/README.md lists the differences, and the other names.
#
# No rule reads a recorded name, because ZooKeeper servers in the same Prometheus have these names too. Other Java
# applications have the same jvm_* and process_* metrics as Grove, so those rules select the targets with grove_znodes.
groups:
  - name: grove-zookeeper-names
    rules:
      - record: znode_count
        expr: grove_znodes
      - record: global_sessions
        expr: grove_sessions
      - record: watch_count
        expr: grove_watches
      - record: num_alive_connections
        expr: sum without (resource) (grove_capacity_used{resource="connections"})
      - record: outstanding_requests
        expr: grove_requests_in_flight
      - record: quorum_size
        expr: grove_voters

      # ZooKeeper reports times in milliseconds.
      - record: fsynctime_count
        expr: grove_raft_log_fsync_seconds_count
      - record: fsynctime_sum
        expr: 1000 * grove_raft_log_fsync_seconds_sum
      - record: snapshottime_count
        expr: grove_raft_snapshot_duration_seconds_count
      - record: snapshottime_sum
        expr: 1000 * grove_raft_snapshot_duration_seconds_sum
      - record: election_time_count
        expr: grove_raft_election_duration_seconds_count
      - record: election_time_sum
        expr: 1000 * grove_raft_election_duration_seconds_sum
      - record: readlatency_sum
        expr: >-
          1000 * sum without (operation, result) (grove_requests_seconds_sum{operation=~
          "exists|get|get_(acl|quota|holders)|list_(children|quotas|ephemerals)|scan|count_descendants|batch_read"})
      - record: updatelatency_sum
        expr: >-
          1000 * sum without (operation, result) (grove_requests_seconds_sum{operation=~
          "create|delete|set|commit|delete_tree|add|set_acl|set_quota"})
      - record: avg_latency
        # This is the mean since startup, as in ZooKeeper. It covers the operations that ZooKeeper has, including pings.
        expr: >-
          1000 * sum without (operation, result) (grove_requests_seconds_sum{operation=~
          "create|delete|set|commit|set_acl|exists|get|list_children|get_acl|batch_read|sync|keep_alive"})
          / clamp_min(sum without (operation, result) (grove_requests_seconds_count{operation=~
          "create|delete|set|commit|set_acl|exists|get|list_children|get_acl|batch_read|sync|keep_alive"}), 1)

      - record: uptime
        expr: 1000 * process_uptime_seconds and on (job, instance) grove_znodes
      - record: open_file_descriptor_count
        expr: process_files_open_files and on (job, instance) grove_znodes
      - record: jvm_classes_loaded
        expr: jvm_classes_loaded_classes and on (job, instance) grove_znodes
      - record: jvm_threads_current
        expr: jvm_threads_live_threads and on (job, instance) grove_znodes
      - record: jvm_threads_state
        expr: jvm_threads_states_threads and on (job, instance) grove_znodes
      - record: jvm_gc_collection_seconds_sum
        expr: sum without (action, cause) (jvm_gc_pause_seconds_sum) and on (job, instance) grove_znodes
      - record: jvm_memory_bytes_used
        expr: sum without (id) (jvm_memory_used_bytes) and on (job, instance) grove_znodes
      - record: jvm_memory_bytes_max
        # A pool without its own limit reports -1.
        expr: sum without (id) (jvm_memory_max_bytes{area="heap"} > 0) and on (job, instance) grove_znodes
      - record: jvm_memory_pool_bytes_used
        expr: >-
          sum without (area, id) (label_replace(jvm_memory_used_bytes, "pool", "$1", "id", "(.*)"))
          and on (job, instance) grove_znodes

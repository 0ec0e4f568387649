# Tests of zookeeper.yaml. Run them with: promtool test rules zookeeper_test.yaml
rule_files:
  - zookeeper.yaml

tests:
  - name: counts keep their values
    input_series:
      - {series: 'grove_znodes{job="grove", instance="m1"}', values: '1'}
      - {series: 'grove_sessions{job="grove", instance="m1"}', values: '2'}
      - {series: 'grove_watches{job="grove", instance="m1"}', values: '3'}
      - {series: 'grove_capacity_used{job="grove", instance="m1", resource="connections"}', values: '4'}
      - {series: 'grove_capacity_used{job="grove", instance="m1", resource="watches_bytes"}', values: '9'}
      - {series: 'grove_requests_in_flight{job="grove", instance="m1"}', values: '5'}
      - {series: 'grove_voters{job="grove", instance="m1"}', values: '7'}
    promql_expr_test:
      - expr: znode_count
        exp_samples:
          - {labels: 'znode_count{job="grove", instance="m1"}', value: 1}
      - expr: global_sessions
        exp_samples:
          - {labels: 'global_sessions{job="grove", instance="m1"}', value: 2}
      - expr: watch_count
        exp_samples:
          - {labels: 'watch_count{job="grove", instance="m1"}', value: 3}
      - expr: num_alive_connections
        exp_samples:
          - {labels: 'num_alive_connections{job="grove", instance="m1"}', value: 4}
      - expr: outstanding_requests
        exp_samples:
          - {labels: 'outstanding_requests{job="grove", instance="m1"}', value: 5}
      - expr: quorum_size
        exp_samples:
          - {labels: 'quorum_size{job="grove", instance="m1"}', value: 7}

  - name: times are in milliseconds
    input_series:
      - {series: 'grove_raft_log_fsync_seconds_count{job="grove", instance="m1"}', values: '1'}
      - {series: 'grove_raft_log_fsync_seconds_sum{job="grove", instance="m1"}', values: '4'}
      - {series: 'grove_raft_snapshot_duration_seconds_count{job="grove", instance="m1"}', values: '2'}
      - {series: 'grove_raft_snapshot_duration_seconds_sum{job="grove", instance="m1"}', values: '5'}
      - {series: 'grove_raft_election_duration_seconds_count{job="grove", instance="m1"}', values: '3'}
      - {series: 'grove_raft_election_duration_seconds_sum{job="grove", instance="m1"}', values: '6'}
    promql_expr_test:
      - expr: fsynctime_count
        exp_samples:
          - {labels: 'fsynctime_count{job="grove", instance="m1"}', value: 1}
      - expr: fsynctime_sum
        exp_samples:
          - {labels: 'fsynctime_sum{job="grove", instance="m1"}', value: 4000}
      - expr: snapshottime_count
        exp_samples:
          - {labels: 'snapshottime_count{job="grove", instance="m1"}', value: 2}
      - expr: snapshottime_sum
        exp_samples:
          - {labels: 'snapshottime_sum{job="grove", instance="m1"}', value: 5000}
      - expr: election_time_count
        exp_samples:
          - {labels: 'election_time_count{job="grove", instance="m1"}', value: 3}
      - expr: election_time_sum
        exp_samples:
          - {labels: 'election_time_sum{job="grove", instance="m1"}', value: 6000}

  - name: latencies include failed requests, but not the wait for a lock
    input_series:
      - {series: 'grove_requests_seconds_count{job="grove", instance="m1", operation="get", result="ok"}', values: '50'}
      - {series: 'grove_requests_seconds_sum{job="grove", instance="m1", operation="get", result="ok"}', values: '0.5'}
      - series: 'grove_requests_seconds_count{job="grove", instance="m1", operation="get", result="no_node"}'
        values: '25'
      - series: 'grove_requests_seconds_sum{job="grove", instance="m1", operation="get", result="no_node"}'
        values: '0.25'
      - {series: 'grove_requests_seconds_count{job="grove", instance="m1", operation="set", result="ok"}', values: '25'}
      - {series: 'grove_requests_seconds_sum{job="grove", instance="m1", operation="set", result="ok"}', values: '2'}
      - {series: 'grove_requests_seconds_count{job="grove", instance="m1", operation="lock", result="ok"}', values: '1'}
      - {series: 'grove_requests_seconds_sum{job="grove", instance="m1", operation="lock", result="ok"}', values: '600'}
    promql_expr_test:
      - expr: readlatency_sum
        exp_samples:
          - {labels: 'readlatency_sum{job="grove", instance="m1"}', value: 750}
      - expr: updatelatency_sum
        exp_samples:
          - {labels: 'updatelatency_sum{job="grove", instance="m1"}', value: 2000}
      - expr: avg_latency
        exp_samples:
          - {labels: 'avg_latency{job="grove", instance="m1"}', value: 27.5}

  - name: the mean latency is 0 before the first request
    input_series:
      - {series: 'grove_requests_seconds_count{job="grove", instance="m1", operation="get", result="ok"}', values: '0'}
      - {series: 'grove_requests_seconds_sum{job="grove", instance="m1", operation="get", result="ok"}', values: '0'}
    promql_expr_test:
      - expr: avg_latency
        exp_samples:
          - {labels: 'avg_latency{job="grove", instance="m1"}', value: 0}

  - name: process metrics are recorded for members, but not for other Java applications
    input_series:
      - {series: 'grove_znodes{job="grove", instance="m1"}', values: '1'}
      - {series: 'process_uptime_seconds{job="grove", instance="m1"}', values: '2'}
      - {series: 'process_files_open_files{job="grove", instance="m1"}', values: '3'}
      - {series: 'jvm_classes_loaded_classes{job="grove", instance="m1"}', values: '4'}
      - {series: 'jvm_threads_live_threads{job="grove", instance="m1"}', values: '5'}
      - {series: 'jvm_threads_states_threads{job="grove", instance="m1", state="new"}', values: '6'}
      - {series: 'jvm_gc_pause_seconds_sum{job="grove", instance="m1", gc="Young", action="a", cause="a"}', values: '1'}
      - {series: 'jvm_memory_used_bytes{job="grove", instance="m1", area="heap", id="Old"}', values: '10'}
      - {series: 'jvm_memory_max_bytes{job="grove", instance="m1", area="heap", id="Old"}', values: '100'}
      - {series: 'jvm_gc_pause_seconds_sum{job="grove", instance="m1", gc="Young", action="a", cause="b"}', values: '2'}
      - {series: 'jvm_memory_used_bytes{job="grove", instance="m1", area="heap", id="Eden"}', values: '20'}
      - {series: 'jvm_memory_max_bytes{job="grove", instance="m1", area="heap", id="Eden"}', values: '-1'}
      - {series: 'process_uptime_seconds{job="shop", instance="s1"}', values: '2'}
      - {series: 'process_files_open_files{job="shop", instance="s1"}', values: '3'}
      - {series: 'jvm_classes_loaded_classes{job="shop", instance="s1"}', values: '4'}
      - {series: 'jvm_threads_live_threads{job="shop", instance="s1"}', values: '5'}
      - {series: 'jvm_threads_states_threads{job="shop", instance="s1", state="new"}', values: '6'}
      - {series: 'jvm_gc_pause_seconds_sum{job="shop", instance="s1", gc="Young", action="a", cause="a"}', values: '1'}
      - {series: 'jvm_memory_used_bytes{job="shop", instance="s1", area="heap", id="Old"}', values: '10'}
      - {series: 'jvm_memory_max_bytes{job="shop", instance="s1", area="heap", id="Old"}', values: '100'}
    promql_expr_test:
      - expr: uptime
        exp_samples:
          - {labels: 'uptime{job="grove", instance="m1"}', value: 2000}
      - expr: open_file_descriptor_count
        exp_samples:
          - {labels: 'open_file_descriptor_count{job="grove", instance="m1"}', value: 3}
      - expr: jvm_classes_loaded
        exp_samples:
          - {labels: 'jvm_classes_loaded{job="grove", instance="m1"}', value: 4}
      - expr: jvm_threads_current
        exp_samples:
          - {labels: 'jvm_threads_current{job="grove", instance="m1"}', value: 5}
      - expr: jvm_threads_state
        exp_samples:
          - {labels: 'jvm_threads_state{job="grove", instance="m1", state="new"}', value: 6}
      - expr: jvm_gc_collection_seconds_sum
        exp_samples:
          - {labels: 'jvm_gc_collection_seconds_sum{job="grove", instance="m1", gc="Young"}', value: 3}
      - expr: jvm_memory_bytes_used
        exp_samples:
          - {labels: 'jvm_memory_bytes_used{job="grove", instance="m1", area="heap"}', value: 30}
      - expr: jvm_memory_bytes_max
        exp_samples:
          - {labels: 'jvm_memory_bytes_max{job="grove", instance="m1", area="heap"}', value: 100}
      - expr: jvm_memory_pool_bytes_used
        exp_samples:
          - {labels: 'jvm_memory_pool_bytes_used{job="grove", instance="m1", pool="Old"}', value: 10}
          - {labels: 'jvm_memory_pool_bytes_used{job="grove", instance="m1", pool="Eden"}', value: 20}

# Tests of alerts.yaml that span days, and so need a longer interval than those in alerts_test.yaml.
rule_files:
  - alerts.yaml
evaluation_interval: 1h
tests:
  - name: "GroveNotScraped fires for three days"
    interval: 1h
    input_series:
      - series: 'up{job="grove", instance="m1"}'
        values: '1 stale'
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 71h
        exp_samples:
          - labels: '{alertname="GroveNotScraped"}'
            value: 1
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 73h
        exp_samples: []

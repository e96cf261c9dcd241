# Checks which of the shipped alerts fire, and when, for nodes without the label application.
rule_files:
  - ../../docs/operating/alerts.yml

tests:
  - name: a deployment, a pause and a backup
    interval: 1m
    input_series:
      - series: 'workhorse_nodes{instance="a"}'
        values: 2x90
      - series: 'workhorse_issues{kind="unhandled",severity="error"}'
        values: 0 1 1 0x20
      - series: 'workhorse_issues{kind="late",severity="warning"}'
        values: 0 1 1 1 0x20
      - series: 'workhorse_issues{kind="paused",severity="warning"}'
        values: 1x20
      - series: 'workhorse_issues{kind="vacuum",severity="warning"}'
        values: 1x20
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: []

  - name: a schedule keeps failing
    interval: 1m
    input_series:
      - series: 'workhorse_nodes{instance="a"}'
        values: 2x90
      - series: 'workhorse_issues{kind="recurring",severity="error"}'
        values: 0 1x20
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - labels: '{alertname="WorkhorseWorkFails"}'
            value: 1

  - name: a handler hangs
    interval: 1m
    input_series:
      - series: 'workhorse_nodes{instance="a"}'
        values: 2x90
      - series: 'workhorse_issues{kind="hanging",severity="warning"}'
        values: 0 1x20
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - labels: '{alertname="WorkhorseWorkIsSlow"}'
            value: 1

  - name: a backlog drains beside a handler that is past its timeout
    interval: 1m
    input_series:
      - {series: 'workhorse_queue_issues{kind="late",queue="mail",severity="warning",type="none"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="lingering-handler",queue="mail",severity="warning",type="send"}', values: 1x5}
      - {series: 'workhorse_handlers_overdue{queue="mail",type="send"}', values: 1x5}
      - {series: 'workhorse_slots_free{queue="mail"}', values: 0x5}
      - {series: 'workhorse_jobs{queue="mail",state="running"}', values: 19x5}
    promql_expr_test:
      - {expr: 'ALERTS{alertname="WorkhorseQueueHangs"}', eval_time: 5m, exp_samples: []}

  - name: the database is down
    interval: 1m
    input_series:
      - series: 'workhorse_nodes{instance="a"}'
        values: 2 NaN NaN NaN NaN
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - labels: '{alertname="WorkhorseDatabaseDown"}'
            value: 1

  - name: the database of one store is down
    interval: 1m
    input_series:
      - series: 'workhorse_nodes{instance="a"}'
        values: 2x90
      - series: 'workhorse_stores_failing{instance="a"}'
        values: 0 1x20
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - labels: '{alertname="WorkhorseDatabaseDown"}'
            value: 1

  - name: no worker runs
    interval: 1m
    input_series:
      - series: 'workhorse_nodes{instance="a"}'
        values: 2 0x20
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - labels: '{alertname="WorkhorseNoWorker"}'
            value: 1

  - name: no node answers
    interval: 1m
    input_series:
      - series: 'up'
        values: 0x20
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - labels: '{alertname="WorkhorseNoWorker"}'
            value: 1

  - name: a job fails for good
    interval: 1m
    input_series:
      - series: 'workhorse_nodes{instance="a"}'
        values: 2x90
      - series: 'workhorse_dead_letters_total{type="mail"}'
        values: 0 0 1x20
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - labels: '{alertname="WorkhorseDeadLetters"}'
            value: 1
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples: []

  - name: vacuum is held back for an hour
    interval: 1m
    input_series:
      - series: 'workhorse_nodes{instance="a"}'
        values: 2x90
      - series: 'workhorse_vacuum_held_seconds'
        values: 0+60x90
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 59m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 62m
        exp_samples:
          - labels: '{alertname="WorkhorseVacuumHeldBack"}'
            value: 1

  - name: keys double within a day
    interval: 1m
    input_series:
      - series: 'workhorse_nodes{instance="a"}'
        values: 2x1600
      - series: 'workhorse_keys{mode="dedupe"}'
        values: 100000+200x1600
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 26h
        exp_samples:
          - labels: '{alertname="WorkhorseKeysGrowing"}'
            value: 1

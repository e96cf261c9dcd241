# Every error fires an alert. Each check lists all alerts that have fired up to its time.
rule_files:
  - ../../docs/operating/alerts.yml

tests:
  - name: there is an error of each kind, and no type mostly fails
    interval: 1m
    input_series:
      - &worker {series: workhorse_nodes, values: 1x90}
      - {series: 'workhorse_issues{kind="failed",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="failed",queue="mail",severity="error",type="send"}', values: 1x5}
      - {series: 'workhorse_issues{kind="retrying",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="retrying",queue="mail",severity="error",type="remind"}', values: 1x5}
      - {series: 'workhorse_issues{kind="stuck-workflows",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="stuck-workflows",queue="none",severity="error",type="none"}', values: 1x5}
      - {series: 'workhorse_issues{kind="failing",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="failing",queue="default",severity="error",type="sync"}', values: 1x5}
      - {series: 'workhorse_issues{kind="unhandled",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="unhandled",queue="default",severity="error",type="legacy"}', values: 1x5}
      - {series: 'workhorse_issues{kind="held",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="held",queue="default",severity="error",type="refund"}', values: 1x5}
      - {series: 'workhorse_issues{kind="stalled",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="stalled",queue="default",severity="error",type="expire"}', values: 1x5}
      - {series: 'workhorse_issues{kind="recurring",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="recurring",queue="default",severity="error",type="invoice"}', values: 1x5}
      - {series: 'workhorse_issues{kind="paused",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="paused",queue="hooks",severity="error",type="none"}', values: 1x5}
    promql_expr_test:
      - expr: &ever-fired group without (alertstate) (max_over_time(ALERTS{alertstate="firing"}[2h]))
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="WorkhorseSomeJobsFail",severity="warning",kind="failed",queue="mail",type="send"}', value: 1}
          - {labels: '{alertname="WorkhorseSomeJobsFail",severity="warning",kind="retrying",queue="mail",type="remind"}', value: 1}
          - {labels: '{alertname="WorkhorseSomeJobsFail",severity="warning",kind="stuck-workflows",queue="none",type="none"}', value: 1}
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="default",type="sync"}', value: 1}
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="default",type="legacy"}', value: 1}
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="default",type="refund"}', value: 1}
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="default",type="expire"}', value: 1}
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="default",type="invoice"}', value: 1}
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="hooks",type="none"}', value: 1}

  - name: one application can read where its errors are, and another cannot
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{application="shop",instance="a",kind="failed",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{application="shop",instance="b",kind="failed",queue="mail",severity="error",type="send"}', values: 1x5}
      - {series: 'workhorse_issues{application="billing",kind="failed",severity="error"}', values: 1x5}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 5m
        exp_samples:
          - {labels: '{application="shop",alertname="WorkhorseSomeJobsFail",severity="warning",kind="failed",queue="mail",type="send"}', value: 1}
          - {labels: '{application="billing",alertname="WorkhorseWorkFails",severity="critical",kind="failed"}', value: 1}

  - name: a node can read the issues, but not where they are
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="failed",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="failed",queue="mail",severity="error",type="send"}', values: NaN NaN NaN}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",kind="failed"}', value: 1}

  - name: the failure ratio wavers around its threshold
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="retrying",severity="error"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="retrying",queue="mail",severity="error",type="send"}', values: 1x5}
      - {series: 'workhorse_failure_ratio{queue="mail",type="send"}', values: 0.6 0.4 0.6 0.4}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="WorkhorseSomeJobsFail",severity="warning",kind="retrying",queue="mail",type="send"}', value: 1}

  - name: a handlers' pause outlasts a restart, and wakes nobody again when it becomes an error
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_paused{instance="a",queue="hooks",source="handler"}', values: 1x8 stale}
      - {series: 'workhorse_paused{instance="b",queue="hooks",source="handler"}', values: _x10 1x60}
      - {series: 'workhorse_issues{kind="paused",severity="error"}', values: _x60 1x10}
      - {series: 'workhorse_queue_issues{kind="paused",queue="hooks",severity="error",type="none"}', values: _x60 1x10}
      - {series: 'workhorse_failure_ratio{queue="hooks",type="hook"}', values: _x60 1x10}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 17m
        exp_samples:
          - {labels: '{alertname="WorkhorseQueueKeptPaused",severity="critical",queue="hooks"}', value: 1}
      - expr: *ever-fired
        eval_time: 70m
        exp_samples:
          - {labels: '{alertname="WorkhorseQueueKeptPaused",severity="critical",queue="hooks"}', value: 1}
          - {labels: '{alertname="WorkhorseSomeJobsFail",severity="warning",kind="paused",queue="hooks",type="none"}', value: 1}

  - name: a summary names the queue and the type, if there is one
    interval: 1m
    input_series:
      - {series: 'workhorse_failure_ratio{queue="mail",type="send"}', values: 1x5}
      - {series: 'workhorse_queue_issues{kind="paused",queue="hooks",severity="error",type="none"}', values: 1x5}
    alert_rule_test:
      - alertname: WorkhorseWorkFails
        eval_time: 2m
        exp_alerts:
          - exp_labels: {queue: mail, type: send, severity: critical}
            exp_annotations:
              summary: Jobs of type send in mail fail or have stopped
              description: &issues "/actuator/workhorse and the log name each issue and its next step."
              runbook: &runbook "docs/operating/runbook.md#workhorseworkfails"
          - exp_labels: {queue: hooks, type: none, severity: critical}
            exp_annotations: {summary: Jobs in hooks fail or have stopped, description: *issues, runbook: *runbook}

  - name: a critical alert steps down to the warning without a gap
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_queue_issues{kind="retrying",queue="hooks",severity="error",type="deliver"}', values: 1x10}
      - {series: 'workhorse_failure_ratio{queue="hooks",type="deliver"}', values: 1x4 0.2x5}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 4m
        exp_samples:
          - &outage {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="hooks",type="deliver"}', value: 1}
      - expr: *ever-fired
        eval_time: 5m
        exp_samples:
          - *outage
          - {labels: '{alertname="WorkhorseSomeJobsFail",severity="warning",kind="retrying",queue="hooks",type="deliver"}', value: 1}

  - name: slow refusals leave gaps between the pauses of a type, unlike a breaker that closes or a moment's error
    interval: 1m
    input_series:
      - {series: 'workhorse_queue_issues{kind="paused",queue="mail",severity="error",type="send"}', values: 1 0 1 0 1 0 1 0 1 0 1 0 1 0x5}
      - {series: 'workhorse_queue_issues{kind="paused",queue="hooks",severity="error",type="none"}', values: 1 0 1 0 1 0 1 0 1 0 1 0 1 0x5}
      - {series: 'workhorse_paused{queue="hooks",source="breaker"}', values: 1 0 1 0 1 0 1 0 1 0 1 0 1 0x5}
      - {series: 'workhorse_queue_issues{kind="paused",queue="pdf",severity="error",type="render"}', values: 1 1 0x16}
    promql_expr_test:
      - expr: sum by (queue) (count_over_time(ALERTS{alertname="WorkhorseWorkFails", alertstate="firing"}[1h]))
        eval_time: 13m
        exp_samples:
          - {labels: '{queue="mail"}', value: 8}
      - {expr: 'ALERTS{alertname="WorkhorseWorkFails"}', eval_time: 16m, exp_samples: []}

  - name: the schedules of one store do not excuse those of another
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_queue_issues{store="eu",kind="recurring",queue="crm",severity="error",type="sync"}', values: 1x5}
      - {series: 'workhorse_recurring_success_ratio{store="eu",queue="crm",type="sync"}', values: 0.8x5}
      - {series: 'workhorse_queue_issues{store="us",kind="recurring",queue="crm",severity="error",type="sync"}', values: 1x5}
      - {series: 'workhorse_recurring_success_ratio{store="us",queue="crm",type="sync"}', values: 0.5x5}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="crm",type="sync"}', value: 1}

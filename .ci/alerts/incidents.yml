# Who is woken for which incident. Each check lists all alerts that have fired up to its time.
# IncidentMetersIntegrationTests causes each incident, and expects the last value of each of its series.
rule_files:
  - ../../docs/operating/alerts.yml

tests:
  - name: a second outage has an alert of its own
    interval: 1m
    input_series:
      - &worker {series: workhorse_nodes, values: 1x90}
      - {series: 'workhorse_issues{kind="retrying",severity="error"}', values: 1x9 2x10}
      - {series: 'workhorse_queue_issues{kind="retrying",queue="ledger",severity="error",type="post"}', values: 1x20}
      - {series: 'workhorse_failure_ratio{queue="ledger",type="post"}', values: 1x20}
      - {series: 'workhorse_queue_issues{kind="retrying",queue="hooks",severity="error",type="hook"}', values: _x10 1x10}
      - {series: 'workhorse_failure_ratio{queue="hooks",type="hook"}', values: _x10 1x10}
    promql_expr_test:
      - expr: &ever-fired group without (alertstate) (max_over_time(ALERTS{alertstate="firing"}[2h]))
        eval_time: 9m
        exp_samples:
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="ledger",type="post"}', value: 1}
      - expr: *ever-fired
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="ledger",type="post"}', value: 1}
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="hooks",type="hook"}', value: 1}

  - name: a silenced outage keeps its labels when retries become dead letters
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="retrying",severity="error"}', values: 1x9 0x10}
      - {series: 'workhorse_queue_issues{kind="retrying",queue="hooks",severity="error",type="hook"}', values: 1x9 0x10}
      - {series: 'workhorse_issues{kind="failed",severity="error"}', values: _x8 1x12}
      - {series: 'workhorse_queue_issues{kind="failed",queue="hooks",severity="error",type="hook"}', values: _x8 1x12}
      - {series: 'workhorse_failure_ratio{queue="hooks",type="hook"}', values: 1x20}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="hooks",type="hook"}', value: 1}

  - name: a queue hangs
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="late",severity="warning"}', values: 1x10}
      - {series: 'workhorse_queue_issues{kind="late",queue="pdf",severity="warning",type="none"}', values: 1x10}
      - {series: 'workhorse_issues{kind="hanging",severity="warning"}', values: _x5 1x5}
      - {series: 'workhorse_queue_issues{kind="hanging",queue="pdf",severity="warning",type="render"}', values: _x5 1x5}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 6m
        exp_samples:
          - {labels: '{alertname="WorkhorseQueueHangs",severity="critical",queue="pdf"}', value: 1}
          - {labels: '{alertname="WorkhorseWorkIsSlow",severity="warning",kind="late",queue="pdf",type="none"}', value: 1}

  - name: a backlog drains while a handler hangs in another queue
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="late",severity="warning"}', values: 1x30}
      - {series: 'workhorse_queue_issues{kind="late",queue="imports",severity="warning",type="none"}', values: 1x30}
      - {series: 'workhorse_issues{kind="hanging",severity="warning"}', values: 1x30}
      - {series: 'workhorse_queue_issues{kind="hanging",queue="pdf",severity="warning",type="render"}', values: 1x30}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="WorkhorseWorkIsSlow",severity="warning",kind="late",queue="imports",type="none"}', value: 1}
          - {labels: '{alertname="WorkhorseWorkIsSlow",severity="warning",kind="hanging",queue="pdf",type="render"}', value: 1}

  - name: a type mostly fails
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="failed",severity="error"}', values: 1x10}
      - {series: 'workhorse_queue_issues{kind="failed",queue="mail",severity="error",type="send"}', values: 1x10}
      - {series: 'workhorse_failure_ratio{queue="mail",type="send"}', values: 0.8x10}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="mail",type="send"}', value: 1}

  - name: the only run of a monthly job fails
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="failed",severity="error"}', values: 1x90}
      - {series: 'workhorse_queue_issues{kind="failed",queue="default",severity="error",type="invoice"}', values: 1x90}
      - {series: 'workhorse_failure_ratio{queue="default",type="invoice"}', values: 1x90}
      - {series: 'workhorse_issues{kind="recurring",severity="error"}', values: _x60 1x30}
      - {series: 'workhorse_queue_issues{kind="recurring",queue="default",severity="error",type="invoice"}', values: _x60 1x30}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="default",type="invoice"}', value: 1}
      - expr: *ever-fired
        eval_time: 90m
        exp_samples:
          - {labels: '{alertname="WorkhorseWorkFails",severity="critical",queue="default",type="invoice"}', value: 1}

  - name: a failing job blocks an ordered key
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="retrying",severity="error"}', values: 1x10}
      - {series: 'workhorse_queue_issues{kind="retrying",queue="ledger",severity="error",type="post"}', values: 1x10}
      - {series: 'workhorse_issues{kind="late",severity="warning"}', values: 1x10}
      - {series: 'workhorse_queue_issues{kind="late",queue="ledger",severity="warning",type="none"}', values: 1x10}
      - {series: 'workhorse_failure_ratio{queue="ledger",type="post"}', values: 0.1x10}
      - {series: 'workhorse_blocked_keys{queue="ledger",type="post"}', values: 1x10}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="WorkhorseKeyBlocked",severity="critical",queue="ledger",type="post"}', value: 1}

  - name: one bad address among many successes
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="failed",severity="error"}', values: 1x90}
      - {series: 'workhorse_queue_issues{kind="failed",queue="mail",severity="error",type="send"}', values: 1x90}
      - {series: 'workhorse_failure_ratio{queue="mail",type="send"}', values: 1 0.05x89}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 90m
        exp_samples:
          - {labels: '{alertname="WorkhorseSomeJobsFail",severity="warning",kind="failed",queue="mail",type="send"}', value: 1}

  - name: handlers keep a queue paused, with gaps
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="paused",severity="warning"}', values: 1x3 0 1x3 0 1x3 0 1x10}
      - {series: 'workhorse_queue_issues{kind="paused",queue="hooks",severity="warning",type="none"}', values: 1x3 0 1x3 0 1x3 0 1x10}
      - {series: 'workhorse_paused{queue="hooks",source="handler"}', values: 1x3 0 1x3 0 1x3 0 1x10}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 15m
        exp_samples: []
      - expr: *ever-fired
        eval_time: 19m
        exp_samples:
          - {labels: '{alertname="WorkhorseQueueKeptPaused",severity="critical",queue="hooks"}', value: 1}

  - name: one 503
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="paused",severity="warning"}', values: 1x4 0x30}
      - {series: 'workhorse_queue_issues{kind="paused",queue="hooks",severity="warning",type="none"}', values: 1x4 0x30}
      - {series: 'workhorse_paused{queue="hooks",source="handler"}', values: 1x4 0x30}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 35m
        exp_samples: []

  - name: an operator forgets the pause of a queue
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="paused",severity="warning"}', values: 1x61}
      - {series: 'workhorse_queue_issues{kind="paused",queue="mail",severity="warning",type="none"}', values: 1x61}
      - {series: 'workhorse_paused{queue="mail",source="operator"}', values: 1x61}
      - {series: 'workhorse_paused_indefinitely_seconds{queue="mail"}', values: 0+60x60 3660}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 60m
        exp_samples: []
      - expr: *ever-fired
        eval_time: 61m
        exp_samples:
          - {labels: '{alertname="WorkhorsePauseForgotten",severity="warning",queue="mail"}', value: 1}

  - name: an operator forgets the pause of a key
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="paused",severity="warning"}', values: 1x61}
      - {series: 'workhorse_queue_issues{kind="paused",queue="mail",severity="warning",type="none"}', values: 1x61}
      - {series: 'workhorse_paused_indefinitely_seconds{queue="mail"}', values: 0+60x60 3660}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 61m
        exp_samples:
          - {labels: '{alertname="WorkhorsePauseForgotten",severity="warning",queue="mail"}', value: 1}

  - name: a pause has an end, or holds no job
    interval: 1m
    input_series:
      - *worker
      - {series: 'workhorse_issues{kind="paused",severity="warning"}', values: 1x90}
      - {series: 'workhorse_queue_issues{kind="paused",queue="mail",severity="warning",type="none"}', values: 1x90}
      - {series: 'workhorse_paused{queue="mail",source="operator"}', values: 1x90}
    promql_expr_test:
      - expr: *ever-fired
        eval_time: 90m
        exp_samples: []

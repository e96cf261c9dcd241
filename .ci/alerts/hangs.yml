# Handlers that outlive their timeout, while other jobs of their queue run.
# StoppedWorkAlertsIntegrationTests replays a node's real meters for a schedule that hangs.
rule_files:
  - ../../docs/operating/alerts.yml

tests:
  - name: a schedule hangs, from five minutes after its last success until its handler is released
    interval: 1m
    input_series:
      - &worker {series: workhorse_nodes, values: 1x30}
      - &others-run {series: 'workhorse_jobs{queue="default",state="running"}', values: 2x30}
      - &recurs {series: 'workhorse_occurrences_total{outcome="started",queue="default",type="sync"}', values: 7x30}
      - &overdue {series: 'workhorse_handlers_overdue{queue="default",type="sync"}', values: 1x30}
      - &late {series: 'workhorse_queue_issues{kind="late",queue="default",severity="warning",type="none"}', values: 1x30}
      - {series: 'workhorse_queue_issues{kind="lingering-handler",queue="default",severity="warning",type="sync"}', values: 1x19 0x10}
      - {series: 'workhorse_handler_seconds_count{outcome="succeeded",queue="default",type="sync"}', values: 5 6x29}
      - {series: 'workhorse_handler_seconds_count{outcome="succeeded",queue="default",type="mail"}', values: 0+9x30}
    promql_expr_test:
      - {expr: &critical 'group without (alertstate, severity) (ALERTS{alertstate="firing", severity="critical"})', eval_time: 5m, exp_samples: []}
      - expr: *critical
        eval_time: 19m
        exp_samples: &hangs
          - {labels: '{alertname="WorkhorseScheduleHangs",queue="default",type="sync"}', value: 1}
      - {expr: *critical, eval_time: 20m, exp_samples: []}
    alert_rule_test:
      - alertname: WorkhorseScheduleHangs
        eval_time: 7m
        exp_alerts:
          - exp_labels: {queue: default, type: sync, severity: critical}
            exp_annotations:
              summary: A recurring job of type sync hangs past its timeout in default
              description: "/actuator/workhorse shows where the handler waits. Repair that, and release the handler."
              runbook: "docs/operating/runbook.md#workhorseschedulehangs"

  - name: it has never succeeded, and the node that created its run is gone
    interval: 1m
    input_series:
      - *worker
      - *others-run
      - *overdue
      - &lingers {series: 'workhorse_queue_issues{kind="lingering-handler",queue="default",severity="warning",type="sync"}', values: 1x30}
      - {series: 'workhorse_occurrences_total{instance="gone",outcome="started",queue="default",type="sync"}', values: 1 stale}
      - *late
    promql_expr_test:
      - {expr: *critical, eval_time: 10m, exp_samples: *hangs}

  - name: the type does not recur
    interval: 1m
    input_series:
      - *worker
      - *others-run
      - *overdue
      - *lingers
      - *late
      - {series: 'workhorse_occurrences_total{outcome="started",queue="default",type="report"}', values: 7x30}
    promql_expr_test: &quiet
      - {expr: 'max_over_time(ALERTS{severity="critical", alertstate="firing"}[1h])', eval_time: 30m, exp_samples: []}

  - name: its other runs succeed on another node
    interval: 1m
    input_series:
      - *worker
      - *others-run
      - *recurs
      - *overdue
      - *lingers
      - *late
      - {series: 'workhorse_handler_seconds_count{instance="b",outcome="succeeded",queue="default",type="sync"}', values: 0+1x30}
    promql_expr_test: *quiet

  - name: its next run is not due yet, and only other queues are late
    interval: 1m
    input_series:
      - *worker
      - *others-run
      - *recurs
      - *overdue
      - *lingers
      - {series: 'workhorse_queue_issues{kind="late",queue="pdf",severity="warning",type="none"}', values: 1x30}
      - {series: 'workhorse_queue_issues{application="billing",kind="late",queue="default",severity="warning",type="none"}', values: 1x30}
      - {series: 'workhorse_queue_issues{store="us",kind="late",queue="default",severity="warning",type="none"}', values: 1x30}
    promql_expr_test: *quiet

  - name: its handler lingers without being past a timeout
    interval: 1m
    input_series:
      - *worker
      - *others-run
      - *recurs
      - *lingers
      - *late
      - {series: 'workhorse_handlers_overdue{queue="default",type="sync"}', values: 0x30}
    promql_expr_test: *quiet

  - name: a schedule hangs in one store
    interval: 1m
    input_series:
      - *worker
      - *recurs
      - *overdue
      - &eu-is-late {series: 'workhorse_queue_issues{store="eu",kind="late",queue="default",severity="warning",type="none"}', values: 1x30}
      - &eu-lingers {series: 'workhorse_queue_issues{store="eu",kind="lingering-handler",queue="default",severity="warning",type="sync"}', values: 1x30}
      - &eu-runs {series: 'workhorse_jobs{store="eu",queue="default",state="running"}', values: 2x30}
    promql_expr_test:
      - {expr: *critical, eval_time: 2m, exp_samples: *hangs}

  - name: the handlers of one store linger, while another store runs that queue
    interval: 1m
    input_series:
      - *worker
      - *overdue
      - *eu-is-late
      - *eu-lingers
      - {series: 'workhorse_jobs{store="eu",queue="default",state="running"}', values: 0x30}
      - {series: 'workhorse_jobs{store="us",queue="default",state="running"}', values: 2x30}
      - {series: 'workhorse_queue_issues{store="us",kind="late",queue="default",severity="warning",type="none"}', values: 1x30}
    promql_expr_test:
      - expr: *critical
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="WorkhorseQueueHangs",store="eu",queue="default"}', value: 1}

  - name: that store runs other jobs, too
    interval: 1m
    input_series: [*worker, *overdue, *eu-is-late, *eu-lingers, *eu-runs]
    promql_expr_test: *quiet

  - name: the meters add up all stores
    interval: 1m
    input_series: [*worker, *overdue, *late, *lingers, *others-run]
    promql_expr_test: *quiet

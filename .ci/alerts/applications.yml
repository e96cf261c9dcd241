# The shipped alerts keep the applications of one Prometheus apart, and name them.
rule_files:
  - ../../docs/operating/alerts.yml

tests:
  - name: each alert names the application that has the trouble
    interval: 1m
    input_series:
      - {series: 'workhorse_nodes{application="shop",instance="web"}', values: 0x10}
      - {series: 'workhorse_stores_failing{application="shop",instance="web"}', values: 1x10}
      - {series: 'workhorse_issues{application="shop",kind="failed",severity="error"}', values: 2x10}
      - {series: 'workhorse_issues{application="shop",kind="late",severity="warning"}', values: 1x10}
      - {series: 'workhorse_dead_letters_total{application="shop",type="mail"}', values: 0 1x10}
      - {series: 'workhorse_vacuum_held_seconds{application="shop"}', values: 7200x10}
      - {series: 'workhorse_nodes{application="billing",instance="worker"}', values: 3x10}
      - {series: 'workhorse_issues{application="billing",kind="failed",severity="error"}', values: 0x10}
      - {series: 'workhorse_issues{application="billing",kind="paused",severity="warning"}', values: 1x10}
      - {series: 'workhorse_dead_letters_total{application="billing",type="mail"}', values: 5x10}
      - {series: 'workhorse_vacuum_held_seconds{application="billing"}', values: 0x10}
    alert_rule_test:
      - alertname: WorkhorseWorkFails
        eval_time: 5m
        exp_alerts:
          - exp_labels: {application: shop, kind: failed, severity: critical}
            exp_annotations:
              summary: "shop: Jobs fail or have stopped: 2 × failed"
              description: &issues "/actuator/workhorse and the log name each issue and its next step."
              runbook: "docs/operating/runbook.md#workhorseworkfails"
      - alertname: WorkhorseWorkIsSlow
        eval_time: 5m
        exp_alerts:
          - exp_labels: {application: shop, kind: late, severity: warning}
            exp_annotations:
              summary: "shop: Jobs are late or do not end: 1 × late"
              description: *issues
              runbook: "docs/operating/runbook.md#workhorseworkisslow"
      - alertname: WorkhorseDatabaseDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {application: shop, instance: web, severity: critical}
            exp_annotations:
              summary: "shop: web cannot read a job store"
              description: "Check the database and the node's log. Jobs go on when the database is back."
              runbook: "docs/operating/runbook.md#workhorsedatabasedown"
      - alertname: WorkhorseDeadLetters
        eval_time: 5m
        exp_alerts:
          - exp_labels: {application: shop, type: mail, severity: warning}
            exp_annotations:
              summary: "shop: Jobs of type mail have failed permanently"
              description: "Repair the cause, then run the jobs again at /actuator/workhorse. Dismiss only those that you no longer need."
              runbook: "docs/operating/runbook.md#workhorsedeadletters"
      - alertname: WorkhorseNoWorker
        eval_time: 5m
        exp_alerts: &shop-has-no-worker
          - exp_labels: {application: shop, severity: critical}
            exp_annotations:
              summary: "shop: No node runs jobs"
              description: &start "Start a node with workhorse.worker.enabled=true. Jobs are accepted meanwhile and run later."
              runbook: &no-worker "docs/operating/runbook.md#workhorsenoworker"
      - alertname: WorkhorseVacuumHeldBack
        eval_time: 5m
        exp_alerts:
          - exp_labels: {application: shop, severity: warning}
            exp_annotations:
              summary: "shop: Vacuum has been held back for 2h 0m 0s, so the job tables grow"
              description: "/actuator/workhorse names the session, standby or slot. End it, or let it finish."
              runbook: "docs/operating/runbook.md#workhorsevacuumheldback"

  - name: all nodes of one application are gone
    interval: 1m
    input_series:
      - {series: 'workhorse_nodes{application="shop",instance="a"}', values: 2 2 stale}
      - {series: 'workhorse_nodes{application="shop",instance="b"}', values: 2 NaN stale}
      - {series: 'workhorse_nodes{application="billing",instance="c"}', values: 1x10}
    alert_rule_test:
      - {alertname: WorkhorseNoWorker, eval_time: 3m, exp_alerts: []}
      - {alertname: WorkhorseNoWorker, eval_time: 4m, exp_alerts: *shop-has-no-worker}

  - name: the only application is gone, which is one alert
    interval: 1m
    input_series:
      - {series: 'workhorse_nodes{application="shop",instance="a"}', values: 2 2 stale}
    alert_rule_test:
      - {alertname: WorkhorseNoWorker, eval_time: 4m, exp_alerts: *shop-has-no-worker}

  - name: all nodes of an application without the label are gone
    interval: 1m
    input_series:
      - {series: 'workhorse_nodes{instance="a"}', values: 2 2 stale}
    alert_rule_test:
      - alertname: WorkhorseNoWorker
        eval_time: 4m
        exp_alerts: &nobody-has-a-worker
          - exp_labels: {severity: critical}
            exp_annotations: {summary: No node runs jobs, description: *start, runbook: *no-worker}

  - name: an application without the label has no worker, beside one with the label
    interval: 1m
    input_series:
      - {series: 'workhorse_nodes{instance="a"}', values: 0x10}
      - {series: 'workhorse_nodes{application="billing",instance="b"}', values: 1x10}
    alert_rule_test:
      - {alertname: WorkhorseNoWorker, eval_time: 4m, exp_alerts: *nobody-has-a-worker}

  - name: a deployment replaces all nodes and sets the label, and another replaces them again
    interval: 1m
    input_series:
      - {series: 'workhorse_nodes{instance="a"}', values: 1 1 stale}
      - {series: 'workhorse_nodes{application="shop",instance="b"}', values: _x3 1x3 stale}
      - {series: 'workhorse_nodes{application="shop",instance="c"}', values: _x8 1x20}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS{alertstate="firing"}[20m])', eval_time: 20m, exp_samples: []}

  - name: an application with several stores loses its databases, but not its workers
    interval: 1m
    input_series:
      - {series: 'workhorse_nodes{application="shop",instance="a",store="eu"}', values: 1 NaN NaN NaN NaN NaN}
      - {series: 'workhorse_nodes{application="shop",instance="a",store="us"}', values: 1 NaN NaN NaN NaN NaN}
      - {series: 'workhorse_nodes{application="billing",instance="b"}', values: 1x10}
    promql_expr_test:
      - expr: group by (alertname, application) (ALERTS)
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="WorkhorseDatabaseDown",application="shop"}', value: 1}

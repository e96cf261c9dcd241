# Cases that last more than a day, in steps of an hour to keep them quick.
rule_files:
  - ../../docs/operating/alerts.yml

evaluation_interval: 1h

tests:
  - name: keys double in an application that has fewer than its neighbour
    interval: 1h
    input_series:
      - {series: 'workhorse_keys{application="shop",mode="dedupe"}', values: 100000x23 300000x3}
      - {series: 'workhorse_keys{application="billing",mode="dedupe"}', values: 900000x27}
    alert_rule_test:
      - alertname: WorkhorseKeysGrowing
        eval_time: 26h
        exp_alerts:
          - exp_labels: {application: shop, mode: dedupe, severity: warning}
            exp_annotations:
              summary: "shop: The number of held dedupe keys has doubled within a day to 300k"
              description: "Each key keeps its job stored. Plan for the space, or shorten the ttl of new keys, but not below the time for which senders retry."
              runbook: "docs/operating/runbook.md#workhorsekeysgrowing"

  - name: an application that is gone is remembered for a day
    interval: 1h
    input_series:
      - {series: 'workhorse_nodes{application="shop"}', values: 2 stale}
      - {series: 'workhorse_nodes{application="billing"}', values: 1x27}
    promql_expr_test:
      - expr: group by (alertname, application) (ALERTS{alertstate="firing"})
        eval_time: 23h
        exp_samples:
          - {labels: '{alertname="WorkhorseNoWorker",application="shop"}', value: 1}
      - {expr: ALERTS, eval_time: 25h, exp_samples: []}

  - name: after that day, an alert without a name goes on if it was the only application
    interval: 1h
    input_series:
      - {series: 'workhorse_nodes{application="shop"}', values: 2 stale}
    promql_expr_test:
      - expr: group by (alertname, application) (ALERTS{alertstate="firing"})
        eval_time: 26h
        exp_samples:
          - {labels: '{alertname="WorkhorseNoWorker"}', value: 1}

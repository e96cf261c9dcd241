# Checks the results of the dashboard's queries and of those for autoscaling. record-queries.awk describes the series.
rule_files:
  - ../../target/alerts/queries.yml

tests:
  - name: shop shares a Prometheus with an application that has no label and ten times the work
    interval: 1m
    input_series:
      - {series: 'workhorse_nodes{application="shop"}', values: 1x3}
      - {series: 'workhorse_oldest_ready_seconds{application="shop",queue="default"}', values: 30x3}
      - {series: 'workhorse_dead_letters_left_jobs{application="shop",queue="default",type="mail"}', values: 2x3}
      - {series: 'workhorse_unhandled_jobs{application="shop",queue="default",type="mail"}', values: 3x3}
      - {series: 'workhorse_jobs{application="shop",queue="default",state="ready"}', values: 4x3}
      - {series: 'workhorse_paused_jobs{application="shop",queue="default"}', values: 777x3}
      - {series: 'workhorse_keys{application="shop",mode="dedupe"}', values: 5x3}
      - {series: 'workhorse_slots_free{application="shop",queue="default"}', values: 6x3}
      - {series: 'workhorse_enqueue_total{application="shop",queue="default",outcome="accepted"}', values: 0+60x3}
      - {series: 'workhorse_invoke_total{application="shop",queue="default",outcome="created"}', values: 0+120x3}
      - {series: 'workhorse_handler_seconds_count{application="shop",queue="default",type="mail",outcome="failed"}', values: 0+180x3}
      - {series: 'workhorse_handler_seconds_sum{application="shop",queue="default",type="mail",outcome="failed"}', values: 0+720x3}
      - {series: 'workhorse_wait_seconds_count{application="shop",queue="default"}', values: 0+180x3}
      - {series: 'workhorse_wait_seconds_sum{application="shop",queue="default"}', values: 0+900x3}
      - {series: 'workhorse_retries_total{application="shop",queue="default",type="mail"}', values: 0+360x3}
      - {series: 'workhorse_dead_letters_total{application="shop",queue="default",type="mail"}', values: 0+420x3}
      - {series: 'workhorse_leases_lost_total{application="shop",queue="default"}', values: 0+480x3}
      - {series: 'workhorse_occurrences_total{application="shop",queue="default",outcome="started"}', values: 0+540x3}
      - {series: 'workhorse_queue_issues{application="shop",kind="failed",queue="default",severity="error",type="mail"}', values: 1x3}
      - {series: 'workhorse_failure_ratio{application="shop",queue="default",type="mail"}', values: 0.1x3}
      - {series: 'workhorse_blocked_keys{application="shop",queue="default",type="mail"}', values: 2x3}
      - {series: 'workhorse_paused_indefinitely_seconds{application="shop",queue="default"}', values: 60x3}
      - {series: 'workhorse_nodes{}', values: 10x3}
      - {series: 'workhorse_oldest_ready_seconds{queue="default"}', values: 300x3}
      - {series: 'workhorse_dead_letters_left_jobs{queue="default",type="mail"}', values: 20x3}
      - {series: 'workhorse_unhandled_jobs{queue="default",type="mail"}', values: 30x3}
      - {series: 'workhorse_jobs{queue="default",state="ready"}', values: 40x3}
      - {series: 'workhorse_paused_jobs{queue="default"}', values: 7770x3}
      - {series: 'workhorse_keys{mode="dedupe"}', values: 50x3}
      - {series: 'workhorse_slots_free{queue="default"}', values: 60x3}
      - {series: 'workhorse_enqueue_total{queue="default",outcome="accepted"}', values: 0+600x3}
      - {series: 'workhorse_invoke_total{queue="default",outcome="created"}', values: 0+1200x3}
      - {series: 'workhorse_handler_seconds_count{queue="default",type="mail",outcome="failed"}', values: 0+1800x3}
      - {series: 'workhorse_handler_seconds_sum{queue="default",type="mail",outcome="failed"}', values: 0+14400x3}
      - {series: 'workhorse_wait_seconds_count{queue="default"}', values: 0+1800x3}
      - {series: 'workhorse_wait_seconds_sum{queue="default"}', values: 0+18000x3}
      - {series: 'workhorse_retries_total{queue="default",type="mail"}', values: 0+3600x3}
      - {series: 'workhorse_dead_letters_total{queue="default",type="mail"}', values: 0+4200x3}
      - {series: 'workhorse_leases_lost_total{queue="default"}', values: 0+4800x3}
      - {series: 'workhorse_occurrences_total{queue="default",outcome="started"}', values: 0+5400x3}
      - {series: 'workhorse_queue_issues{kind="failed",queue="default",severity="error",type="mail"}', values: 10x3}
      - {series: 'workhorse_failure_ratio{queue="default",type="mail"}', values: 1x3}
      - {series: 'workhorse_blocked_keys{queue="default",type="mail"}', values: 20x3}
      - {series: 'workhorse_paused_indefinitely_seconds{queue="default"}', values: 600x3}
    promql_expr_test:
      - expr: sum by (id) (panel{selected="shop"})
        eval_time: 3m
        exp_samples:
          - {labels: '{id="1A"}', value: 30}
          - {labels: '{id="2A"}', value: 2}
          - {labels: '{id="3A"}', value: 3}
          - {labels: '{id="4A"}', value: 1}
          - {labels: '{id="5A"}', value: 1}
          - {labels: '{id="5B"}', value: 2}
          - {labels: '{id="6A"}', value: 3}
          - {labels: '{id="7A"}', value: 4}
          - {labels: '{id="7B"}', value: 777}
          - {labels: '{id="8A"}', value: 5}
          - {labels: '{id="9A"}', value: 4}
          - {labels: '{id="10A"}', value: 6}
          - {labels: '{id="10B"}', value: 7}
          - {labels: '{id="11A"}', value: 6}
          - {labels: '{id="12A"}', value: 8}
          - {labels: '{id="13A"}', value: 9}
          - {labels: '{id="14A"}', value: 5}
          - {labels: '{id="15A"}', value: 1}
          - {labels: '{id="16A"}', value: 0.1}
          - {labels: '{id="17A"}', value: 2}
          - {labels: '{id="18A"}', value: 60}
      - expr: sum by (id) (panel{selected="all", application=""})
        eval_time: 3m
        exp_samples:
          - {labels: '{id="1A"}', value: 300}
          - {labels: '{id="2A"}', value: 20}
          - {labels: '{id="3A"}', value: 30}
          - {labels: '{id="4A"}', value: 10}
          - {labels: '{id="5A"}', value: 10}
          - {labels: '{id="5B"}', value: 20}
          - {labels: '{id="6A"}', value: 30}
          - {labels: '{id="7A"}', value: 40}
          - {labels: '{id="7B"}', value: 7770}
          - {labels: '{id="8A"}', value: 10}
          - {labels: '{id="9A"}', value: 8}
          - {labels: '{id="10A"}', value: 60}
          - {labels: '{id="10B"}', value: 70}
          - {labels: '{id="11A"}', value: 60}
          - {labels: '{id="12A"}', value: 80}
          - {labels: '{id="13A"}', value: 90}
          - {labels: '{id="14A"}', value: 50}
          - {labels: '{id="15A"}', value: 10}
          - {labels: '{id="16A"}', value: 1}
          - {labels: '{id="17A"}', value: 20}
          - {labels: '{id="18A"}', value: 600}
      # Each panel, even a new one, shows shop under its name, with the same value as if it were selected.
      - expr: panel_exists unless on (id) (panel{selected="all", application="shop"} == ignoring (selected) panel{selected="shop"})
        eval_time: 3m
        exp_samples: []
      - expr: sum by (metric) (autoscale)
        eval_time: 3m
        exp_samples:
          - {labels: '{metric="workhorse_jobs"}', value: 4}
          - {labels: '{metric="workhorse_oldest_ready_seconds"}', value: 30}

  - name: an idle application has no demand, but that of a silent one is unknown
    interval: 1m
    input_series:
      - {series: 'workhorse_nodes{application="shop"}', values: 1 0 NaN stale}
      - {series: 'workhorse_nodes{application="billing"}', values: 1x3}
    promql_expr_test:
      - expr: sum by (metric) (autoscale)
        eval_time: 0m
        exp_samples: &no-demand
          - {labels: '{metric="workhorse_jobs"}', value: 0}
          - {labels: '{metric="workhorse_oldest_ready_seconds"}', value: 0}
      - {expr: sum by (metric) (autoscale), eval_time: 1m, exp_samples: *no-demand}
      - {expr: autoscale, eval_time: 2m, exp_samples: []}
      - {expr: autoscale, eval_time: 3m, exp_samples: []}

  - name: stores are added up, and nodes are not
    interval: 1m
    input_series:
      - {series: 'workhorse_jobs{application="shop",instance="web",store="eu",queue="default",state="ready"}', values: 3x3}
      - {series: 'workhorse_jobs{application="shop",instance="worker",store="eu",queue="default",state="ready"}', values: 3x3}
      - {series: 'workhorse_jobs{application="shop",instance="worker",store="us",queue="default",state="ready"}', values: 4x3}
      - {series: 'workhorse_dead_letters_left_jobs{application="shop",instance="web",store="eu",queue="default",type="mail"}', values: 3x3}
      - {series: 'workhorse_dead_letters_left_jobs{application="shop",instance="worker",store="eu",queue="default",type="mail"}', values: 3x3}
      - {series: 'workhorse_dead_letters_left_jobs{application="shop",instance="worker",store="us",queue="default",type="mail"}', values: 4x3}
      - {series: 'workhorse_unhandled_jobs{application="shop",instance="web",store="eu",queue="default",type="mail"}', values: 3x3}
      - {series: 'workhorse_unhandled_jobs{application="shop",instance="worker",store="eu",queue="default",type="mail"}', values: 3x3}
      - {series: 'workhorse_unhandled_jobs{application="shop",instance="worker",store="us",queue="default",type="mail"}', values: 4x3}
      - {series: 'workhorse_keys{application="shop",instance="web",store="eu",mode="dedupe"}', values: 3x3}
      - {series: 'workhorse_keys{application="shop",instance="worker",store="eu",mode="dedupe"}', values: 3x3}
      - {series: 'workhorse_keys{application="shop",instance="worker",store="us",mode="dedupe"}', values: 4x3}
      - {series: 'workhorse_jobs{application="shop",instance="web",store="eu",queue="default",state="running"}', values: 10x3}
      - {series: 'workhorse_jobs{application="shop",instance="web",store="eu",queue="default",state="scheduled"}', values: 100x3}
    promql_expr_test:
      - expr: sum by (id) (panel{selected="shop"})
        eval_time: 3m
        exp_samples:
          - {labels: '{id="2A"}', value: 7}
          - {labels: '{id="3A"}', value: 7}
          - {labels: '{id="7A"}', value: 117}
          - {labels: '{id="14A"}', value: 7}
      - expr: sum(autoscale)
        eval_time: 3m
        exp_samples:
          - {labels: '{}', value: 17}

  - name: shop has no worker, and all nodes of billing are gone
    interval: 1m
    input_series:
      - {series: 'workhorse_nodes{application="shop"}', values: 0x3}
      - {series: 'workhorse_jobs{application="shop",queue="mail",state="ready"}', values: 1x3}
      - {series: 'workhorse_nodes{application="billing"}', values: 2 stale}
      - {series: 'workhorse_slots_free{application="billing",queue="invoices"}', values: 1 stale}
      # shop, before it had the label
      - {series: 'workhorse_nodes{instance="old"}', values: 2 stale}
    promql_expr_test:
      - expr: sum by (id, application) (panel{selected="all", id=~"[234]A"})
        eval_time: 3m
        exp_samples:
          - {labels: '{id="2A",application="shop"}', value: 0}
          - {labels: '{id="3A",application="shop"}', value: 0}
          - {labels: '{id="4A",application="shop"}', value: 0}
          - {labels: '{id="4A",application="billing"}', value: 0}
      - expr: sum without (variable) (offered{application!=""} or offered{queue!=""})
        eval_time: 0m
        exp_samples:
          - {labels: '{application="shop"}', value: 1}
          - {labels: '{application="billing"}', value: 1}
          - {labels: '{queue="mail"}', value: 1}

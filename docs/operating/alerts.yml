# Alerts for Prometheus. Load this file with `rule_files`, and change the thresholds to what your jobs promise.
# Workhorse's own tests compare the names and labels with what an application shows.
groups:
  - name: workhorse
    rules:
      - alert: WorkhorseJobsLate
        expr: max by (queue) (workhorse_oldest_ready_seconds) > 60
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "A job in queue {{ $labels.queue }} has been due for {{ $value | humanizeDuration }}"
          description: "Add nodes or slots. Check whether the queue is paused or limited, and whether a node handles the type."

      - alert: WorkhorseFailuresRising
        expr: |
          sum by (type) (rate(workhorse_handler_seconds_count{outcome=~"retried|failed"}[10m]))
            / sum by (type) (rate(workhorse_handler_seconds_count[10m])) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value | humanizePercentage }} of the attempts of {{ $labels.type }} fail"
          description: "Look at the errors of its jobs at /actuator/workhorse. Jobs with attempts left are retried."

      - alert: WorkhorseJobsRetrying
        expr: max by (type) (workhorse_retrying_jobs) >= 10
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} jobs of type {{ $labels.type }} are being retried"
          description: "Repair the cause, then choose Retry all now at /actuator/workhorse."

      - alert: WorkhorseDeadLetters
        expr: sum by (type) (increase(workhorse_dead_letters_total[10m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Jobs of type {{ $labels.type }} have failed permanently"
          description: "Repair the cause, then retry or dismiss the dead letters at /actuator/workhorse."

      - alert: WorkhorseNoWorker
        expr: max(workhorse_nodes) == 0 or absent(workhorse_nodes)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "No node runs jobs"
          description: "Start a node with workhorse.worker.enabled=true. Jobs are accepted meanwhile and run later."

      - alert: WorkhorseKeysGrowing
        expr: |
          max by (mode) (workhorse_keys) > 100000
            and max by (mode) (workhorse_keys) > 2 * max by (mode) (workhorse_keys offset 1d)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The number of held {{ $labels.mode }} keys has doubled within a day to {{ $value | humanize }}"
          description: "Each key keeps its job stored. Shorten the ttl, or plan for the space."

      - alert: WorkhorseVacuumHeldBack
        expr: max(workhorse_vacuum_held_seconds) > 3600
        labels:
          severity: warning
        annotations:
          summary: "Vacuum has been held back for {{ $value | humanizeDuration }}, so the job tables grow"
          description: "/actuator/workhorse names the session, standby or slot. End it, or let it finish."

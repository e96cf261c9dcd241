-- A condition on a row of queue_control: the queue's circuit breaker is open, and its next trial job (probe) may start
-- now. The previous probe must have ended or lost its lease. If it has run for five minutes, it counts as hanging, and
-- the next probe may start anyway. Expects moment (at).
-- Index: job_run_pk.
(
  queue_control.probe_at <= moment.at
  and queue_control.until <= moment.at
  and (
    select true
    from (select queue_control.probed[1] as job_id, queue_control.probe_fence as fence) as given
    cross join lateral (
      select
      \ir ../leased-run.part.sql
        and job_run.started_at > moment.at - interval '5 minutes'
      limit 1
    ) as run
  ) is null
)

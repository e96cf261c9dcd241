-- A condition on a row of queue_control: its breaker is open, and a job may probe now. Expects moment (at).
-- The last probe must have ended or lost its lease. After five minutes it counts as hanging, and another one joins it.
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

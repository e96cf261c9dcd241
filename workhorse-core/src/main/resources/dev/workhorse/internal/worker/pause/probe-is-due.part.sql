-- A condition on a row of queue_control: the queue's circuit breaker is open, and its next trial job (probe) may start
-- now. The previous probe must have ended or lost its lease. Its job id is the first element of the array column
-- probed, unless end-probe.sql has moved it to the column returned_probe_id. If it has run for five minutes, it counts
-- as hanging, and the next probe may start anyway. The enclosing query must provide moment.at, the current time.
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
  and (
    select true
    from workhorse.job_run
    where job_run.job_id = queue_control.returned_probe_id
      and job_run.worker is not null
      and job_run.started_at > moment.at - interval '5 minutes'
  ) is null
)

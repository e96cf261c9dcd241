-- Deletes the queue pauses that have ended, and reports on all pauses that end without an operator: timed pauses and
-- open circuit breakers. For each it returns whether it has just ended, whether the breaker is open, whether a trial
-- job (probe) is due, and the milliseconds until the pause ends or the next probe is due, if that is in the future.
-- Locks: the ended rows of queue_control; skips locked ones.
-- Indexes: queue_control_pk, job_run_pk, job_run_ready_idx.
with moment as materialized (
  select workhorse.clock() as at
),
ended as (
  delete from workhorse.queue_control
  where queue_control.queue = any (array(
    select queue_control.queue
    from workhorse.queue_control
    cross join moment
    where not
      \ir pause-is-active.part.sql
    order by queue_control.queue
    for update of queue_control skip locked
  ))
  returning queue_control.queue
)
select
  queue_control.queue, queue_control.queue in (select ended.queue from ended) as ended,
  queue_control.probe_at is not null as breaker_open,
  case
    when
      \ir probe-is-due.part.sql
    then (select true from workhorse.unparked_jobs(queue_control.queue, 1) limit 1)
  end as probe_due,
  case
    when next.at > moment.at and isfinite(next.at) then ceil(date_part('epoch', next.at - moment.at) * 1000)
  end as next_ms
from workhorse.queue_control
cross join moment
cross join lateral (select greatest(queue_control.until, queue_control.probe_at) as at) as next
where isfinite(queue_control.until) or queue_control.probe_at is not null
order by queue_control.queue

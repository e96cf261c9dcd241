-- A subquery for the time (due_at) at which the next run of a recurring job with a fixed delay is due. ended_at is the
-- time from which the delay counts: the end of the last run, or null before the first run. If the last job was removed
-- before a node noticed its end, ended_at is the current time. Returns no row while the last job is unfinished, or if
-- the recurring job has no fixed delay.
-- The enclosing query must provide schedule, a row of recurring_job, and moment.at, the time that counts as now.
select
  last_run.ended_at,
  greatest(schedule.next_at, schedule.runs_from, last_run.ended_at + make_interval(secs => schedule.every_s)) as due_at
from (
  select coalesce(
    greatest(
      schedule.last_ended_at, (select finished_at from workhorse.job_outcome where job_id = schedule.last_job_id)
    ),
    case when schedule.last_job_id is not null then moment.at end
  ) as ended_at
  where schedule.fixed_delay
    and (select true from workhorse.job_run where job_id = schedule.last_job_id) is null
  offset 0
) as last_run

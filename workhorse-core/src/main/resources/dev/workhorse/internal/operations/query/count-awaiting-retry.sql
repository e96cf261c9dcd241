-- Counts the jobs that wait for a retry or were postponed, by queue. It scans up to :max_rows jobs that may be
-- retrying. A held job waits for other code instead, so it is left out.
-- Locks: none.
-- Indexes: job_run_setback_idx, job_event_pk, job_event_held_idx.
select queue, count(*) as jobs
from (
  select job_id, queue, state, attempt, fence, suspended
  from workhorse.job_run
  where
    \ir may-retry.part.sql
  order by run_at desc
  limit :max_rows
) as run
where
  \ir awaits-retry.part.sql
  and (
    select true
    from (
      \ir held-step.part.sql
    ) as held
  ) is null
group by queue

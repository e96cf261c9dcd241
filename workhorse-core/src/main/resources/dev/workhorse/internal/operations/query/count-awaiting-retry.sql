-- Counts the jobs that wait for a retry or were postponed, by queue. It scans up to :max_rows jobs that may be
-- retrying.
-- Locks: none.
-- Indexes: job_run_setback_idx, job_event_pk.
select queue, count(*) as jobs
from (
  select job_id, queue, state, attempt, fence, suspended
  from workhorse.job_run
  where
    \ir may-retry.part.sql
  order by run_at desc
  limit :max_rows
) as scanned
where
  \ir awaits-retry.part.sql
group by queue

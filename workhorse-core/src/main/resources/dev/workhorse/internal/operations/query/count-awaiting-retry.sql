-- Counts the jobs that wait for a retry, by queue. It scans up to :max_rows jobs that have used an attempt.
-- Locks: none.
-- Index: job_run_retrying_idx.
select queue, count(*) as jobs
from (
  select queue, state, attempt, suspended
  from workhorse.job_run
  where attempt > case when state = 'running' then 1 else 0 end and not suspended
  order by run_at desc
  limit :max_rows
) as scanned
where
  \ir awaits-retry.part.sql
group by queue

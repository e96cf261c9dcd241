-- Counts the jobs that wait for a retry or were postponed, by queue, up to :max_rows. Both scans begin with the
-- scheduled jobs, and stop after as many rows.
-- Locks: none.
-- Indexes: job_run_retrying_idx, job_run_postponed_idx, job_event_pk.
select queue, count(*) as jobs
from (
  select queue
  from (
    (
      select job_id, queue, state, attempt, fence, suspended
      from workhorse.job_run
      where
        \ir used-attempt.part.sql
      order by run_at desc
      limit :max_rows
    )
    union all
    (
      select job_id, queue, state, attempt, fence, suspended
      from workhorse.job_run
      where
        \ir maybe-postponed.part.sql
      order by state <> 'scheduled', run_at
      limit :max_rows
    )
  ) as scanned
  where
    \ir awaits-retry.part.sql
  limit :max_rows
) as awaiting
group by queue

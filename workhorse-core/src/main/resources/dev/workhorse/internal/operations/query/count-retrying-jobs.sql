-- Counts the live jobs whose last attempt failed, by type. It scans only the first :max_scanned by due time. A job that
-- only lost its node does not count.
-- Locks: none.
-- Indexes: job_run_retrying_idx, job_event_pk.
select type, count(*) as jobs
from (
  select job_id, type
  from workhorse.job_run
  where attempt > case when state = 'running' then 1 else 0 end and not suspended
  order by run_at
  limit :max_scanned
) as scanned
where (
  select kind = 'attempt-failed'
  from workhorse.job_event
  where job_event.job_id = scanned.job_id and kind in ('attempt-failed', 'retried')
  order by id desc
  limit 1
)
group by type

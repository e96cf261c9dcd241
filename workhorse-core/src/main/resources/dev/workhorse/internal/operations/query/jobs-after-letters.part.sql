-- A subquery for the live jobs that have taken the key of one of the latest 50 dead letters that were not dismissed.
-- Indexes: job_outcome_open_idx, job_pk, job_run_pk.
select run.job_id
from (
  select job_id
  from workhorse.job_outcome
  where state = 'failed' and not dismissed
  order by finished_at desc
  limit 50
) as letter
cross join lateral (select newer_id from workhorse.job where job.id = letter.job_id limit 1) as job
cross join lateral (select job_id from workhorse.job_run where job_id = job.newer_id limit 1) as run

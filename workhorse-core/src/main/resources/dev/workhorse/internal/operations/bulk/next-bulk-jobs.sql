-- Lists the next jobs of a bulk action, in order. alone marks a job that needs a step of its own, because changing it
-- may wait for the rows of other jobs.
-- Locks: none.
-- Indexes: bulk_action_job_pk, job_run_pk.
select
  next.job_id, next.replacements, next.turn < 0 as postponed,
  (select after_id <> job_id from workhorse.job_run where job_id = next.job_id) as alone
from (
  select * from workhorse.bulk_action_job where action_id = :id order by turn, place, job_id limit :max_jobs
) as next
order by next.turn, next.place, next.job_id

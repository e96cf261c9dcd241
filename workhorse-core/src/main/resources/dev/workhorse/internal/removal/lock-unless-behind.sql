-- Waits for a job, unless it waits behind a started one, and returns whether it does. Those two must be locked
-- together. A job gets behind another only when it is accepted.
-- Locks: the job, then its run.
-- Indexes: job_pk, job_run_pk. With "<>", the planner could read all of job_run_after_uq.
select seen.behind, case
  when seen.behind then false
  when (select true from workhorse.job where id = :id for no key update)
  then (select true from workhorse.job_run where job_id = :id for no key update)
end as locked
from (
  select (select nullif(after_id, job_id) from workhorse.job_run where job_id = :id) is not null as behind
) as seen

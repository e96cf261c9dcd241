-- Waits for and locks one job, unless that job is waiting for an earlier job of its key to end. In that case it locks
-- nothing and returns behind = true, because the two jobs must be locked together. The check needs no lock, since a job
-- is put behind another only when it is accepted.
-- Locks: the job, then its job_run row.
-- Indexes: job_pk, job_run_pk. The query compares after_id with nullif, because with "<>" the planner could scan the
-- whole index job_run_after_uq.
select seen.behind, case
  when seen.behind then false
  when (select true from workhorse.job where id = :id for no key update)
  then (select true from workhorse.job_run where job_id = :id for no key update)
end as locked
from (
  select (select nullif(after_id, job_id) from workhorse.job_run where job_id = :id) is not null as behind
) as seen

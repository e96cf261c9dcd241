-- Finds the failure jobs of the given dead letters, with their states. One that has been removed is left out.
-- Locks: none.
-- Indexes: job_failure_pk, job_run_pk, job_outcome_pk.
select job_id, failure_job_id, state
from (
  select
    job_id, failure_job_id,
    coalesce(
      (select state from workhorse.job_run where job_run.job_id = failure_job_id),
      (select state from workhorse.job_outcome where job_outcome.job_id = failure_job_id)
    ) as state
  from workhorse.job_failure
  where job_id = any (cast(:job_ids as uuid[]))
) as failure
where state is not null

-- Returns a row if a job is live, and has failed or was postponed before.
-- Locks: none.
-- Indexes: job_run_pk, job_event_pk.
select true
from workhorse.job_run
cross join lateral workhorse.last_setback(job_run.job_id)
where job_run.job_id = :job_id

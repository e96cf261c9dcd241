-- Reads a payload that was too long to come with the claim. Returns no row if the attempt has lost its lease.
-- Locks: none.
-- Indexes: job_run_pk, job_pk.
select cast(job.payload as text) as payload
from workhorse.job_run
join workhorse.job on job.id = job_run.job_id
where job_run.job_id = :job_id
  and job_run.fence = :fence
  and job_run.worker is not null

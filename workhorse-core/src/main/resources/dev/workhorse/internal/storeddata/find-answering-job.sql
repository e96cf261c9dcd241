-- Finds the job that answers a request with this key, so that no job runs with the request's payload. Returns no row if
-- the key is free, or if the request would replace the job's payload before it runs.
-- Locks: none.
-- Indexes: job_key_hash_uq, job_run_pk.
select job.id
from workhorse.job
left join workhorse.job_run on job_run.job_id = job.id
where job.key_hash = :key_hash
  and case
    when job.key_mode in ('idempotency', 'throttle') then job.key_expires_at > (select workhorse.clock())
    when job.key_mode in ('while-unfinished', 'throttle-slot') then job_run.job_id is not null
    else job.key_mode = 'dedupe' and job_run.job_id is null
  end

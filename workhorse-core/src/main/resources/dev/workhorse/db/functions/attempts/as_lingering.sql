-- Builds the row that records a lingering handler: a handler that keeps running although its attempt is over. Call the
-- function just before the attempt ends, and insert the row into lingering_handler. Returns no row if the job is not
-- running.
-- Locks nothing. Indexes: job_run_pk, job_pk.
-- This is a stored function because several statements end attempts whose handlers still run.
create function workhorse.as_lingering(of_job uuid, cause text, since timestamptz)
returns setof workhorse.lingering_handler
language sql stable
as $$
select
  job_run.job_id, job_run.fence, job_run.worker, job_run.queue, job_run.type, job_run.concurrency_key,
  (select job.key_hash from workhorse.job where job.id = coalesce(job_run.next_id, of_job)),
  (select job.occurrence ->> 'name' from workhorse.job where job.id = of_job),
  cause, since
from workhorse.job_run
where job_run.job_id = of_job
  and job_run.worker is not null
limit 1
$$;

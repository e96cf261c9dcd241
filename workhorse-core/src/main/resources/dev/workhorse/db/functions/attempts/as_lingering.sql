-- Builds the lingering_handler row for a running job whose attempt is about to end before its handler has returned. The
-- caller inserts it. Returns no row if the job is not running.
-- Locks nothing. Indexes: job_run_pk, job_pk.
-- A function because several statements end such attempts.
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

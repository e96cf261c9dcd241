-- Returns the ready jobs of a queue without reading those that a pause has parked. The jobs with a concurrency key come
-- first. Each kind is in the order of claims, and has at most max_jobs rows.
-- Locks nothing. Index: job_run_ready_idx.
-- This is a stored function because several queries share it. PostgreSQL inlines it.
create function workhorse.unparked_jobs(of_queue text, max_jobs bigint)
returns table (job_id uuid, type text, concurrency_key text, run_at timestamptz)
language sql stable
as $$
select ready.*
from (values (false), (true)) as kind (keyless)
cross join lateral (
  select job_run.job_id, job_run.type, job_run.concurrency_key, job_run.run_at
  from workhorse.job_run
  where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = kind.keyless
    and -job_run.priority <= workhorse.last_claimed_rank()
  order by -job_run.priority, job_run.run_at, job_run.job_id
  limit max_jobs
) as ready
$$;

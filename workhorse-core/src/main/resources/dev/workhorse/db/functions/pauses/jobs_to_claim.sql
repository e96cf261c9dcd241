-- Returns up to max_jobs of the ready jobs of a queue that claims will meet, for reports: those that are not parked,
-- and those that are parked for a pause that has ended or is gone. Only a worker returns the latter, so they must count
-- as demand for one. paused says that a pause covers the job, so that a claim would only park it.
-- It reads one index entry for each pause that has parked jobs, however many these are.
-- Locks nothing. Indexes: job_run_ready_idx, part_pause_end_idx.
-- This is a stored function because statistics and issues must agree on it, and because its estimated cost would make
-- PostgreSQL compile their statements even while nothing is paused.
create function workhorse.jobs_to_claim(of_queue text, max_jobs bigint)
returns table (job_id uuid, type text, concurrency_key text, run_at timestamptz, paused boolean)
language sql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
with recursive parked (keyless, rank) as (
  select keyless, workhorse.last_claimed_rank() from (values (false), (true)) as kind (keyless)
  union all
  select parked.keyless, next.rank
  from parked
  cross join lateral (
    select -job_run.priority as rank
    from workhorse.job_run
    where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = parked.keyless
      and -job_run.priority > parked.rank
    order by -job_run.priority
    limit 1
  ) as next
),
resumed as materialized (
  select keyless, rank
  from parked
  where rank > workhorse.last_claimed_rank()
    and rank not in (
      select rank from workhorse.part_pause where queue = of_queue and until > (select workhorse.clock())
    )
)
select
  run.job_id, run.type, run.concurrency_key, run.run_at,
  \ir ../../../internal/worker/pause/job-is-paused.part.sql
from (
  select of_queue as queue, waiting.*
  from resumed
  cross join lateral (
    select job_run.job_id, job_run.type, job_run.concurrency_key, job_run.run_at
    from workhorse.job_run
    where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = resumed.keyless
      and -job_run.priority = resumed.rank
    order by job_run.run_at, job_run.job_id
    limit max_jobs
  ) as waiting
  union all
  select of_queue, * from workhorse.unparked_jobs(of_queue, max_jobs)
  limit max_jobs
) as run
$$;

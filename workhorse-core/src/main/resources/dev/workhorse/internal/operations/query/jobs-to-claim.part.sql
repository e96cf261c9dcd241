-- A subquery (queue, job_id, type, concurrency_key, run_at) for the ready jobs of a queue that claims will meet: those
-- that are not parked, and those that are parked for a pause that has ended or is gone. Only a worker returns the
-- latter, so they must count as demand for one.
-- It reads one index entry for each pause that has parked jobs, however many these are.
-- Expects of_queue and max_jobs, and the worker's planner settings. After a bitmap scan, it would sort the backlog.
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
claimed (keyless, first_rank, last_rank) as materialized (
  select keyless, rank, rank
  from parked
  where rank > workhorse.last_claimed_rank()
    and rank not in (
      select rank from workhorse.part_pause where queue = of_queue and until > (select workhorse.clock())
    )
  union all
  select keyless, cast(-32768 as smallint), rank from parked where rank = workhorse.last_claimed_rank()
)
select of_queue as queue, ready.*
from claimed
cross join lateral (
  select job_run.job_id, job_run.type, job_run.concurrency_key, job_run.run_at
  from workhorse.job_run
  where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = claimed.keyless
    and -job_run.priority between claimed.first_rank and claimed.last_rank
  order by -job_run.priority, job_run.run_at, job_run.job_id
) as ready
limit max_jobs

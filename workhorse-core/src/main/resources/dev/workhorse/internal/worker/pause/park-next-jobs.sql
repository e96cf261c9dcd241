-- Parks the paused ones among the next :max_jobs ready jobs of a queue that have a concurrency key. No claim meets the
-- jobs behind a parked one in an ordered key, so they would go on counting as ready.
-- Returns how many it has parked, and the cursor for the next call, which is null at the end of the queue.
-- Locks: the job_run rows that it parks; skips locked ones.
-- Indexes: job_run_ready_idx, part_pause_pk.
with parking as materialized (
  select ctid as row_id, queue, type, concurrency_key, -priority as rank, run_at, job_id
  from workhorse.job_run
  where queue = :queue
    and state = 'ready'
    and (concurrency_key is null) is false
    and (-priority, run_at, job_id)
      > (cast(:after_rank as smallint), cast(:after_run_at as timestamptz), cast(:after_id as uuid))
    and -priority <= workhorse.last_claimed_rank()
  order by -priority, run_at, job_id
  limit :max_jobs
),
\ir ../../state/park.part.sql
select counted.jobs, last.rank, last.run_at, last.job_id
from (select count(*) as jobs from parked) as counted
left join (select * from parking order by rank, run_at, job_id offset :max_jobs - 1) as last on true

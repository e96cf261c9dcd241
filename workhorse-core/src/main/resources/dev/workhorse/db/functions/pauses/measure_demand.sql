-- Counts the ready jobs of a queue that wait for a worker, and returns since when the oldest has been due. It reads up
-- to max_jobs that are not parked, and leaves out those of a paused type or key.
-- If it has read max_jobs, all of them count, because a worker must park the paused ones before anybody can see what is
-- behind them. If all of these are paused, they also give the time.
-- Locks nothing. Indexes: job_run_ready_idx, part_pause_end_idx.
-- This is a stored function because its estimated cost would make PostgreSQL compile the calling statement even while
-- nothing is paused.
create function workhorse.measure_demand(of_queue text, max_jobs bigint)
returns table (jobs bigint, ready_since timestamptz)
language sql volatile rows 1
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
select
  case when count(*) = max_jobs then max_jobs else count(*) filter (where not paused) end,
  coalesce(min(run_at) filter (where not paused), case when count(*) = max_jobs then min(run_at) end)
from (
  select
    run.run_at,
    \ir ../../../internal/worker/pause/job-is-paused.part.sql
  from (
    \ir ../../../internal/operations/query/jobs-to-claim.part.sql
  ) as run
) as job (run_at, paused)
$$;

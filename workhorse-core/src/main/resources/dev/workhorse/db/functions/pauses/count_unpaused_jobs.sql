-- Counts up to max_jobs ready jobs that no pause of a type or key covers, by queue and type. It scans up to 1,000
-- queues one by one, so that parked jobs do not use up the scan. The planner expects few jobs, and would sort them.
-- Locks nothing. Indexes: job_run_ready_idx, part_pause_end_idx.
-- This is a stored function because its estimated cost would make PostgreSQL compile the calling statement even while
-- nothing is paused.
create function workhorse.count_unpaused_jobs(max_jobs bigint)
returns table (queue text, type text, jobs bigint)
language sql volatile rows 10
set enable_seqscan = off
set enable_bitmapscan = off
set enable_sort = off
set jit = off
as $$
with recursive head (of_queue, row_no) as (
  select cast('' as text), 0
  union all
  \ir ../../../internal/operations/query/ready-queues.part.sql
)
select scanned.queue, scanned.type, count(*)
from (
  select run.queue, run.type
  from head
  cross join lateral (
    \ir ../../../internal/operations/query/jobs-to-claim.part.sql
  ) as run
  where not
    \ir ../../../internal/worker/pause/job-is-paused.part.sql
  limit max_jobs
) as scanned
group by scanned.queue, scanned.type
$$;

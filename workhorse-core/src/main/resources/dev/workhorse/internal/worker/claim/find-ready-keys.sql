-- Returns the concurrency key of each of a queue's first ready jobs, whether or not that job may start. The key is null
-- for a job without one. This pre-check costs a small fraction of a claim that finds no job. The limit is one more than
-- LimitedClaimShortcuts.MAX_FEW_JOBS, and the order by keeps the planner from scanning the whole table.
-- Locks: none.
-- Index: job_run_ready_idx.
select job_run.concurrency_key as ready_key
from workhorse.job_run
where job_run.queue = :queue
  and job_run.state = 'ready'
order by job_run.concurrency_key is null, -job_run.priority
limit 9

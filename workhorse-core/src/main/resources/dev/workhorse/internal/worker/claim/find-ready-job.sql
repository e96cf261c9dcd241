-- Returns a row if a queue has any ready job, whether or not that job may start. This pre-check costs a small fraction
-- of a claim-within-limits.sql that finds no job. The order by keeps the planner from scanning the whole table.
-- Locks: none.
-- Index: job_run_ready_idx.
select true as found
from workhorse.job_run
where job_run.queue = :queue
  and job_run.state = 'ready'
order by job_run.concurrency_key is null, -job_run.priority
limit 1

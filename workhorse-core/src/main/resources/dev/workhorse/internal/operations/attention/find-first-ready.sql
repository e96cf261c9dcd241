-- Returns the first ready job of each given queue. Jobs with a concurrency key come first.
-- Locks: none.
-- Index: job_run_ready_idx.
select given.queue, first.job_id
from unnest(cast(:queues as text[])) as given (queue)
cross join lateral (
  select job_id
  from workhorse.job_run
  where job_run.state = 'ready' and job_run.queue = given.queue
  order by (job_run.concurrency_key is null), -job_run.priority, job_run.run_at
  limit 1
) as first

-- Returns the leases that :worker has in a queue.
-- Locks: none.
-- Index: job_run_running_idx.
select job_run.job_id, job_run.fence
from workhorse.job_run
where job_run.state = 'running'
  and job_run.queue = :queue
  and job_run.worker = :worker

-- Selects the ready jobs of :queue that this node can claim. Expects queue_state (held_back).
-- The statement continues with further conditions, order by, limit and its lock. Jobs with and without a concurrency
-- key lie apart in job_run_ready_idx, so it reads each kind by itself.
select job_run.ctid as row_id, job_run.job_id, -job_run.priority as rank, job_run.run_at
from workhorse.job_run
where job_run.queue = :queue
  and job_run.state = 'ready'
  and job_run.type = any (:types)
  and job_run.job_id <> all (cast((select queue_state.held_back from queue_state) as uuid[]))

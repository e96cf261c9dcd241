-- Lists up to :max_rows running jobs of a concurrency key in a queue, of any type if :type is null.
-- Locks: none.
-- Index: job_run_running_idx or job_run_holder_idx.
select job_id
from workhorse.job_run
where queue = :queue and state = 'running' and concurrency_key = :concurrency_key
  and type = coalesce(cast(:type as text), type)
limit :max_rows

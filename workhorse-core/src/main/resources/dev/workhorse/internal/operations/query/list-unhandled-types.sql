-- Counts the ready jobs that no live node can run, by queue and type. It scans up to :max_rows jobs.
-- Locks: none.
-- Index: job_run_ready_idx; it scans worker, which is small.
with ready as materialized (
  select scanned.queue, scanned.type, count(*) as jobs
  from (
    select job_run.queue, job_run.type
    from workhorse.job_run
    where job_run.state = 'ready'
    limit :max_rows
  ) as scanned
  group by scanned.queue, scanned.type
)
select ready.queue, ready.type, ready.jobs
from ready
where not exists (
  select
  from workhorse.worker
  where worker.alive_until > (select workhorse.clock())
    and ready.queue = any (worker.queues)
    and ready.type = any (worker.types)
)
order by ready.queue, ready.type

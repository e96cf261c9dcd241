-- Counts the ready jobs that no live node can run, by queue and type. It scans up to :max_rows jobs.
-- Jobs of a paused type or key are left out.
-- Locks: none.
-- Indexes: job_run_ready_idx, part_pause_end_idx; it scans worker, which is small.
with pause as materialized (
  \ir partly-paused-queues.part.sql
  limit 1
),
ready as materialized (
  select scanned.queue, scanned.type, count(*) as jobs
  from (
    select job_run.queue, job_run.type
    from workhorse.job_run
    where job_run.state = 'ready' and (select true from pause) is null
    limit :max_rows
  ) as scanned
  group by scanned.queue, scanned.type
  union all
  select * from workhorse.count_unpaused_jobs(:max_rows) where (select true from pause)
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

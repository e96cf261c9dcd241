-- Counts the ready jobs that no live node can run, by queue and type. It scans up to :max_rows jobs. If there are
-- more, it also reads the next 100 jobs of up to 1,000 queues, so that the backlog of one queue hides no other queue.
-- Jobs of a paused type or key are left out.
-- Locks: none.
-- Indexes: job_run_ready_idx, part_pause_end_idx; it scans worker, which is small.
with recursive pause as materialized (
  \ir partly-paused-queues.part.sql
  limit 1
),
counted as materialized (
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
),
head (of_queue, row_no) as (
  select cast('' as text), 0 where (select sum(counted.jobs) from counted) >= :max_rows
  union all
  \ir ready-queues.part.sql
),
sampled as (
  select run.queue, run.type, count(*) as jobs
  from (
    select head.of_queue as queue, job.* from head cross join lateral workhorse.unparked_jobs(head.of_queue, 100) as job
  ) as run
  where not
    \ir ../../worker/pause/job-is-paused.part.sql
  group by run.queue, run.type
),
ready as materialized (
  select found.queue, found.type, max(found.jobs) as jobs
  from (select * from counted union all select * from sampled) as found
  group by found.queue, found.type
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

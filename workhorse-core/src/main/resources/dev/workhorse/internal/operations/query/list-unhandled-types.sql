-- Counts the ready jobs that no live node can run, by queue and type. It scans up to :max_rows jobs.
-- Jobs of a paused type or key are left out. While there is such a pause, it scans queue by queue, so that they do not
-- use up the scan.
-- Locks: none.
-- Indexes: job_run_ready_idx, part_pause_end_idx; it scans worker, which is small.
with recursive pause as materialized (
  \ir partly-paused-queues.part.sql
  limit 1
),
head (queue, row_no) as (
  select cast('' as text), 0 from pause
  union all
  select next.queue, head.row_no + 1
  from head
  cross join lateral (
    select job_run.queue
    from workhorse.job_run
    where job_run.state = 'ready' and job_run.queue > head.queue
    order by job_run.queue
    limit 1
  ) as next
  where head.row_no < 1000
),
ready as materialized (
  select scanned.queue, scanned.type, count(*) as jobs
  from (
    (
      select job_run.queue, job_run.type
      from workhorse.job_run
      where job_run.state = 'ready' and (select true from pause) is null
      limit :max_rows
    )
    union all
    select head.queue, job.type
    from head
    cross join workhorse.jobs_to_claim(head.queue, :max_rows) as job
    where not job.paused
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

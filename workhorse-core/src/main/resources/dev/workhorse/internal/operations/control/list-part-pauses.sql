-- Lists the pauses of types and concurrency keys, with the ready jobs that each covers, parked or not. It reads up to
-- :max_rows jobs of each queue that has a pause.
-- Locks: none.
-- Indexes: job_run_order_idx, job_run_ready_idx; it scans part_pause, which is small.
with pause as materialized (
  select * from workhorse.part_pause where until > (select workhorse.clock())
),
\ir ../query/jobs-of-paused-keys.part.sql,
scanned as (
  select paused_queue.queue, run.*
  from paused_queue
  cross join lateral (
    select type, concurrency_key, run_at
    from workhorse.job_run
    where job_run.queue = paused_queue.queue and job_run.state = 'ready'
    limit cast(:max_rows as bigint) + 1
  ) as run
  where paused_queue.needs_scan
),
ready as materialized (
  select queue, type, concurrency_key, count(*) as jobs
  from (select queue, type, concurrency_key, run_at from found_by_key union all table scanned) as run
  where
    \ir ../../worker/pause/job-is-paused.part.sql
  group by queue, type, concurrency_key
),
covered as (
  select ready.queue, part.type, part.concurrency_key, sum(ready.jobs) as jobs
  from ready
  cross join lateral (
    values (ready.type, ''), ('', ready.concurrency_key), (ready.type, ready.concurrency_key)
  ) as part (type, concurrency_key)
  group by ready.queue, part.type, part.concurrency_key
)
select
  pause.id, queue, type, concurrency_key, pause.source, pause.paused_at, pause.paused_by, pause.reason,
  nullif(pause.until, 'infinity') as until, least(coalesce(covered.jobs, 0), :max_rows) as jobs,
  queue in (select queue from paused_queue where ready_jobs > :max_rows) as capped
from pause
left join covered using (queue, type, concurrency_key)
order by queue, type, concurrency_key

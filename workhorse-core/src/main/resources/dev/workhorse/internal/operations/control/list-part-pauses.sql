-- Lists the pauses of types and concurrency keys, with the ready jobs that each covers, parked or not. It reads up to
-- :max_rows jobs of each queue that has a pause.
-- Locks: none.
-- Index: job_run_ready_idx; it scans part_pause, which is small.
with pause as materialized (
  select * from workhorse.part_pause where until > (select workhorse.clock())
),
ready as materialized (
  select paused.queue, run.type, run.concurrency_key, count(*) as jobs
  from (select distinct queue from pause) as paused
  cross join lateral (
    select type, concurrency_key
    from workhorse.job_run
    where job_run.queue = paused.queue and job_run.state = 'ready'
    limit cast(:max_rows as bigint) + 1
  ) as run
  group by paused.queue, run.type, run.concurrency_key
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
  queue in (select ready.queue from ready group by ready.queue having sum(ready.jobs) > :max_rows) as capped
from pause
left join covered using (queue, type, concurrency_key)
order by queue, type, concurrency_key

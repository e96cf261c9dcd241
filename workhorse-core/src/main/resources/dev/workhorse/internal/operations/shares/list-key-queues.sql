-- Lists up to :max_queues queues in which a job with a concurrency key may start, those of workers first. Dead workers
-- count, since they may be scaled to zero. Each queue has the types that lack a key in a sample of jobs and schedules.
-- Locks: none.
-- Indexes: job_run_order_idx, job_pk, job_run_scheduled_idx, job_run_running_idx, job_run_ready_idx,
-- recurring_job_next_idx; it scans worker and subscription, which are small.
with recursive keyed (queue, row_no) as (
  -- The queues in which a job with a concurrency key waits. This reads one entry of job_run_order_idx for each.
  (
    select queue, 1
    from workhorse.job_run
    where octet_length(concurrency_key) > 0 and state <> 'running'
    order by queue
    limit 1
  )
  union all
  select next.queue, keyed.row_no + 1
  from keyed
  cross join lateral (
    select queue
    from workhorse.job_run
    where octet_length(concurrency_key) > 0 and state <> 'running' and job_run.queue > keyed.queue
    order by queue
    limit 1
  ) as next
  where keyed.row_no < :max_queues
),
sample as materialized (
  (
    -- An erased job may have had a key.
    select queue, type, concurrency_key is null and options -> 'erased' is null as keyless
    from workhorse.job
    order by id desc
    limit :max_jobs
  )
  union
  (
    select queue, type, concurrency_key is null
    from workhorse.job_run
    where state in ('scheduled', 'waiting') and after_id is null
    order by run_at
    limit :max_jobs
  )
  union
  (
    select queue, type, concurrency_key is null
    from workhorse.job_run
    where state = 'running'
    order by queue, started_at
    limit :max_jobs
  )
  union
  (
    select queue, type, concurrency_key is null
    from workhorse.recurring_job
    where next_at is not null
    order by next_at
    limit :max_jobs
  )
),
listed as materialized (
  select queue, bool_or(served) as served
  from (
    select unnest(queues) as queue, true as served from workhorse.worker
    union all
    select queue, false from workhorse.subscription where ended_at is null
    union all
    select queue, false from keyed
    union all
    select queue, false from sample
  ) as known
  group by queue
  order by 2 desc, queue
  limit :max_queues
)
select
  listed.queue,
  array(
    select type from sample where sample.queue = listed.queue and keyless
    union
    (
      select type
      from workhorse.job_run
      where job_run.queue = listed.queue and state = 'ready' and (concurrency_key is null) is true
      order by -priority, run_at, job_id
      limit :max_jobs / (select count(*) from listed)
    )
    order by type
  ) as types_without_key
from listed
order by listed.served desc, listed.queue

-- Counts unfinished jobs by queue and state, with limits that bound the cost. Ready jobs are counted up to :max_rows
-- per queue, for up to 1,000 queues. Running jobs, jobs that are due later, and jobs that wait for other jobs are each
-- counted up to :max_rows for all queues together, so a queue can be missing once that limit is reached.
-- Jobs of a paused type or key do not count as ready. See measure_demand for the exception.
-- Locks: none.
-- Indexes: job_run_ready_idx, job_run_running_idx, job_run_scheduled_idx, job_run_after_uq, part_pause_end_idx.
with recursive head as (
  (
    select job_run.queue, 1 as row_no
    from workhorse.job_run
    where job_run.state = 'ready'
    order by job_run.queue
    limit 1
  )
  union all
  select next.queue, head.row_no + 1
  from head
  cross join lateral (
    select job_run.queue
    from workhorse.job_run
    where job_run.state = 'ready'
      and job_run.queue > head.queue
    order by job_run.queue
    limit 1
  ) as next
  where head.row_no < 1000
),
running as (
  select queue
  from workhorse.job_run
  where state = 'running'
  limit :max_rows
),
later as (
  (
    select queue, state
    from workhorse.job_run
    where state in ('scheduled', 'waiting')
      and after_id is null
    order by run_at
    limit :max_rows
  )
  union all
  (
    select queue, state
    from workhorse.job_run
    where after_id is not null
    limit :max_rows
  )
)
select head.queue, 'ready' as state, case when head.queue in (
  \ir partly-paused-queues.part.sql
) then (
  select jobs from workhorse.measure_demand(head.queue, :max_rows)
) else (
  select count(*)
  from (
    select
    from workhorse.job_run
    where job_run.state = 'ready'
      and job_run.queue = head.queue
    limit :max_rows
  ) as ready
) end as jobs
from head
union all
select running.queue, 'running', count(*)
from running
group by running.queue
union all
select later.queue, later.state, count(*)
from later
group by later.queue, later.state
order by 1, 2

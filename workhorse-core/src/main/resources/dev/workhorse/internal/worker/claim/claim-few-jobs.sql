-- Claims every job that can start, from a queue whose only limit is the concurrency per key, if the queue has at most
-- :max_jobs ready jobs. This is the fast path of claim-within-limits.sql: all jobs fit into the claim, so the
-- concurrency keys need no round robin.
-- Returns no row if the queue is paused. Otherwise it returns at least one row, with the unsorted jobs. The column
-- found is the number of jobs that the function lock_few_jobs has selected, or null if the queue has too many ready
-- jobs and nothing was claimed. If fewer jobs are claimed than found, this statement's snapshot cannot see the others.
-- The column busy is true if another transaction had locked a key.
-- Locks: the keys' advisory locks and the job_run rows, and skips those that are locked.
-- Indexes: job_run_ready_idx, job_run_holder_idx, job_run_order_idx, job_run_pk, queue_control_pk, job_pk.
with few as materialized (
  select few.row_ids, few.busy, workhorse.clock() as at
  from (
    select asked.queue
    from (select cast(:queue as text) as queue) as asked
    where
      \ir queue-is-open.part.sql
    offset 0
  ) as open
  cross join lateral workhorse.lock_few_jobs(
    (open.queue, :types, :max_jobs, :running_per_key, null, null, :ordered),
    \ir held-back.part.sql
  ) as few
),
claiming as (
  select job_run.ctid as row_id, job_run.job_id, (select few.at from few), cast(:ordered as boolean) as ordered
  from workhorse.job_run
  where job_run.ctid = any (cast((select few.row_ids from few) as tid[]))
),
claimed as (
  \ir ../../state/claim.part.sql,
    job_run.concurrency_key as limited_key
)
select cardinality(few.row_ids) as found, few.busy, claimed.*
from few
left join claimed on true

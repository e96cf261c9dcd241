-- Enqueues a child job for a running handler, and records the child as a step (a checkpoint row) of its parent. A
-- parent has at most one child of each name, so a repeated call creates nothing. Returns the new or existing child, or
-- no row if the parent's attempt has lost its lease.
-- Locks: the parent's job_run row, as may_write_step does.
-- Indexes: job_run_pk, job_child_uq.
with moment as materialized (
  select workhorse.clock() as at
),
parent as materialized (
  select cast(:parent_id as uuid) as job_id
  where workhorse.may_write_step(:parent_id, :fence)
),
new_job as (
  select
    cast(:id as uuid) as id, :queue as queue, :type as type, :payload as payload, cast(:priority as bigint) as priority,
    :concurrency_key as concurrency_key, cast(:run_at as timestamptz) as run_at, :tags as tags, :options as options,
    :trace_context as trace_context, moment.at as created_at, parent.job_id as parent_id, :child_name as child_name,
    cast(:cancel_with_parent as boolean) as cancel_with_parent, cast(:depth as integer) as depth
  from parent
  cross join moment
),
new_run as (
  \ir ../state/insert-job.part.sql
  on conflict (parent_id, child_name) where parent_id is not null do nothing
  returning
    id, queue, type, priority, concurrency_key, run_at, cast(options ->> 'delay' as bigint) as delay_ms,
    created_at as at, created_at as placed_at
),
run as (
  \ir ../state/insert-run.part.sql
  returning job_id, run_at, placed_at
),
step as (
  insert into workhorse.checkpoint (job_id, fence, name, seq, child_id, stored_at)
  select parent.job_id, :fence, :child_name, 0, run.job_id, run.placed_at
  from run
  cross join parent
)
select
  coalesce(run.job_id, child.id) as job_id,
  extract(epoch from run.run_at - run.placed_at) * 1000 as delay_ms
from parent
left join run on true
left join workhorse.job as child
  on child.parent_id = parent.job_id
  and child.child_name = :child_name

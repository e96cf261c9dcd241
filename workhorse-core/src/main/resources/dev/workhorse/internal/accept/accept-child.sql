-- Accepts a child of a running attempt that still has its live fence, once for each name. Answers with the child, or
-- with nothing for a stale attempt. Indexes: job_run_pk, job_child_uq.
with moment as materialized (
  select workhorse.clock() as at
),
parent as materialized (
  select cast(:parent_id as uuid) as job_id
  where workhorse.may_write_step(:parent_id, :fence)
),
accepted as (
  insert into workhorse.job (
    id, queue, type, payload, priority, concurrency_key, run_at, tags, options, created_at,
    parent_id, child_name, cancel_with_parent, depth,
    trace_context
  )
  select
    :id, :queue, :type, cast(:payload as jsonb), :priority, :concurrency_key, cast(:run_at as timestamptz),
    cast(:tags as text[]), cast(:options as jsonb), moment.at,
    parent.job_id, :child_name, :cancel_with_parent, :depth,
    cast(:trace_context as jsonb)
  from parent
  cross join moment
  on conflict (parent_id, child_name) where parent_id is not null do nothing
  returning
    id, created_at,
    coalesce(
      run_at, created_at + make_interval(secs => cast(options ->> 'delay' as bigint) / 1000.0), created_at
    ) as run_at
),
run as (
  insert into workhorse.job_run (job_id, queue, type, state, priority, concurrency_key, run_at, placed_at)
  select
    accepted.id, :queue, :type, case when accepted.run_at > accepted.created_at then 'scheduled' else 'ready' end,
    :priority, :concurrency_key, accepted.run_at, accepted.created_at
  from accepted
),
step as (
  insert into workhorse.checkpoint (job_id, name, seq, child_id, stored_at)
  select parent.job_id, :child_name, 0, accepted.id, accepted.created_at
  from accepted
  cross join parent
)
select
  coalesce(accepted.id, child.id) as job_id,
  extract(epoch from accepted.run_at - accepted.created_at) * 1000 as delay_ms
from parent
left join accepted on true
left join workhorse.job as child
  on child.parent_id = parent.job_id
  and child.child_name = :child_name

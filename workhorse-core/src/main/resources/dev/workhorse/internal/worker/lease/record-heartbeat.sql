-- Says that a node is alive, and tells which of its queues are paused. Removes lingering handlers of the node that
-- it does not know of: the answer to their claim was lost. Locks its own rows only.
-- Indexes: worker_pk, queue_control_pk.
with unknown as (
  delete from workhorse.lingering_handler
  where lingering_handler.ctid = any (array(
    select handler.ctid
    from workhorse.lingering_handler as handler
    where handler.worker = :id
      and handler.since < workhorse.clock() - make_interval(secs => :lease_ms / 1000.0)
      and (handler.job_id, handler.fence)
        not in (select * from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])))
    for update skip locked
  ))
)
insert into workhorse.worker (
  id, name, queues, types, max_attempts, cancelled_retention_ms, slots, started_at, alive_until, reports_returns,
  queue_limits
)
select
  :id, :name, :queues, :types, jsonb_strip_nulls(cast(:max_attempts as jsonb)),
  jsonb_strip_nulls(cast(:cancelled_retention_ms as jsonb)), :slots, moment.at,
  moment.at + make_interval(secs => :lease_ms / 1000.0), true, cast(:queue_limits as jsonb)
from (select workhorse.clock() as at) as moment
on conflict (id) do update
set alive_until = excluded.alive_until
returning array(
  select queue_control.queue
  from workhorse.queue_control
  where queue_control.queue = any (worker.queues)
) as paused

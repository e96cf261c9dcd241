-- Pauses a queue for an operator until a time, which may be infinity, and records the actor and the reason. This
-- replaces any other end. An open breaker stays open. Returns the current time, and whether it changed the pause: not
-- if the time has passed, or an operator has set it before.
-- Locks: the queue's row in queue_control. Waits for an open transaction that pauses or resumes the same queue.
-- Index: queue_control_pk.
with moment as materialized (
  select workhorse.clock() as at
),
paused as (
  insert into workhorse.queue_control (queue, paused_at, paused_by, reason, source, until)
  select :queue, moment.at, :by, :reason, 'operator', cast(:until as timestamptz)
  from moment
  where cast(:until as timestamptz) > moment.at
  on conflict (queue) do update
  set paused_at = excluded.paused_at,
      paused_by = excluded.paused_by,
      reason = excluded.reason,
      source = excluded.source,
      until = excluded.until
  where (queue_control.source, queue_control.until) <> (excluded.source, excluded.until)
  returning queue
)
select moment.at, exists (select from paused) as changed
from moment

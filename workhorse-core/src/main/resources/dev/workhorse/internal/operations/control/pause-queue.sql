-- Pauses a queue on behalf of an operator until :until, which may be infinity, and records the actor and the reason.
-- This overrides the end of any existing pause, but does not close an open circuit breaker.
-- Returns the current time, and whether the pause changed. Nothing changes if :until is in the past, or if an operator
-- has already paused the queue until that same time.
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

-- Pauses a queue, and records the actor and the reason. Returns no row if it is already paused.
-- Locks: no existing row. Waits for an open transaction that pauses or resumes the same queue.
-- Index: queue_control_pk.
insert into workhorse.queue_control (queue, paused_at, paused_by, reason)
select :queue, workhorse.clock(), :by, :reason
on conflict (queue) do nothing
returning queue

-- Opens the circuit breaker of a queue, which pauses the queue after repeated failures. Does nothing if the breaker is
-- already open, and leaves any other pause unchanged. The first trial job (probe) is due in a second. The failed
-- :job_ids are stored in the column probed, like failed probes, so that every node can tell which jobs failed.
-- Locks: the queue's row in queue_control, and waits for it.
-- Index: queue_control_pk.
insert into workhorse.queue_control (
  queue, paused_at, paused_by, reason, source, until, breaker_reason, probe_at, probed
)
select
  :queue, moment.at, 'breaker', :reason, 'breaker', moment.at, :reason, moment.at + interval '1 second',
  (cast(:job_ids as uuid[]))[1 : 100]
from (select workhorse.clock() as at) as moment
on conflict (queue) do update
set breaker_reason = excluded.breaker_reason,
    probe_at = excluded.probe_at,
    probes = 0,
    probed = excluded.probed,
    probe_fence = null
where queue_control.probe_at is null

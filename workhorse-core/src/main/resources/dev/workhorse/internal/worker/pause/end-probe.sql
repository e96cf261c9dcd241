-- Stores what a probe has shown, unless it failed, which start-probe.sql has assumed. A success closes the breaker.
-- After a probe that showed nothing, the next is due at once, and the wait does not double.
-- Locks: the queue's row in queue_control, and waits for it.
-- Index: queue_control_pk.
update workhorse.queue_control
set probe_at = case when not :succeeded then workhorse.clock() end,
    probes = greatest(0, queue_control.probes - 1)
where queue_control.queue = :queue
  and queue_control.probe_at is not null
  and (:succeeded or (queue_control.probed[1], queue_control.probe_fence) = (:job_id, :fence))

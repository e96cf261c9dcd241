-- Stores what a probe has shown, unless it failed, which start-probe.sql has assumed. Only failed jobs stay in probed.
-- Unless it closes the breaker, the next probe is due at once. After a success, the turns and waits start over, so that
-- other good jobs get through. After a probe that showed nothing, the wait does not double.
-- Locks: the queue's row in queue_control, and waits for it.
-- Index: queue_control_pk.
update workhorse.queue_control
set probe_at = case when not :closes then workhorse.clock() end,
    probes = case when :succeeded then 0 else greatest(0, queue_control.probes - 1) end,
    probed = array_remove(queue_control.probed, cast(:job_id as uuid)),
    probe_fence = null
where queue_control.queue = :queue
  and queue_control.probe_at is not null
  and (:closes or (queue_control.probed[1], queue_control.probe_fence) = (:job_id, :fence))

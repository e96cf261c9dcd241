-- Records the result of a circuit breaker's trial job (probe), unless the probe failed. A failure needs no update,
-- because start-probe.sql has already assumed one. The job is removed from the column probed, which lists only failed
-- jobs.
-- With :closes, the breaker closes. Otherwise the next probe is due at once. After a success, the count of probes is
-- reset, which restarts both the sequence of strategies for picking a probe and the doubling waits between probes, so
-- that other healthy jobs get through. After an inconclusive probe, the count is restored, so the wait does not double.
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

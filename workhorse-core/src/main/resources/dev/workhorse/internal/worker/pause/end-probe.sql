-- Records the result of a circuit breaker's trial job (probe), unless the probe failed. A failure needs no update,
-- because start-probe.sql has already assumed one. The job is removed from the column probed, which lists only failed
-- jobs.
-- With :closes, the breaker closes. Otherwise the next probe is due as soon as this job's result is recorded, and the
-- count of probes changes:
-- - After a success, it is reset to 0, so that other healthy jobs get through. The next probe is then the first job in
--   line, and the wait after a failed probe, which doubles each time, starts again at two seconds.
-- - If the probe neither succeeded nor failed, it is not counted: the 1 that start-probe.sql added is subtracted, and
--   the wait does not double.
-- Locks: the queue's row in queue_control, and waits for it.
-- Index: queue_control_pk.
update workhorse.queue_control
set probe_at = case when not :closes then workhorse.clock() end,
    probes = case when :succeeded then 0 else greatest(0, queue_control.probes - 1) end,
    probed = array_remove(queue_control.probed, cast(:job_id as uuid)),
    probe_fence = null,
    returned_probe_id = case when not :closes then cast(:job_id as uuid) end
where queue_control.queue = :queue
  and queue_control.probe_at is not null
  and (:closes or (queue_control.probed[1], queue_control.probe_fence) = (:job_id, :fence))

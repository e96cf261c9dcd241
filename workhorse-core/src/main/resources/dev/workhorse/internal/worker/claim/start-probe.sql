-- Records that a job was claimed as the trial job (probe) of a queue's open circuit breaker. The next probe is
-- scheduled at once, as if this one had failed, so nothing needs repair if the node dies. The wait between probes
-- doubles, from two seconds up to a minute.
-- Locks: the caller has locked the queue's row in queue_control.
-- Index: queue_control_pk.
update workhorse.queue_control
set probes = queue_control.probes + 1,
    probe_at = workhorse.clock() + least(2 << least(queue_control.probes, 5), 60) * interval '1 second',
    probed = (cast(:job_id as uuid) || array_remove(queue_control.probed, cast(:job_id as uuid)))[1 : 100],
    probe_fence = :fence
where queue_control.queue = :queue

-- Stores that a job probes its queue, and plans the next probe as if this one had failed. So a node that dies leaves
-- nothing to repair. The wait doubles from two seconds up to a minute.
-- Locks: the caller has locked the queue's row in queue_control.
-- Index: queue_control_pk.
update workhorse.queue_control
set probes = queue_control.probes + 1,
    probe_at = workhorse.clock() + least(2 << least(queue_control.probes, 5), 60) * interval '1 second',
    probed = (cast(:job_id as uuid) || array_remove(queue_control.probed, cast(:job_id as uuid)))[1 : 100],
    probe_fence = :fence
where queue_control.queue = :queue

-- Resumes a queue. Returns no row if it is not paused.
-- Locks: the queue's row in queue_control.
-- Index: queue_control_pk.
delete from workhorse.queue_control
where queue = :queue
returning queue

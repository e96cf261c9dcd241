-- Returns, for each queue of a live node, the longest time that one of the node's batch handlers may wait for its batch
-- to fill up (the linger). Queues without such a handler are left out.
-- Locks: none.
-- Indexes: none; it scans worker, which is small.
select served.queue, max(cast(handler.value ->> 'lingerMs' as bigint)) as linger_ms
from workhorse.worker
cross join unnest(worker.queues) as served (queue)
cross join jsonb_each(worker.batch_linger) as handler
where worker.alive_until > (select workhorse.clock())
group by served.queue

-- Returns how long jobs may linger for a batch on the live nodes, for each queue of a node with such a handler.
-- Locks: none.
-- Indexes: none; it scans worker, which is small.
select served.queue, max(cast(handler.value ->> 'lingerMs' as bigint)) as linger_ms
from workhorse.worker
cross join unnest(worker.queues) as served (queue)
cross join jsonb_each(worker.batch_linger) as handler
where worker.alive_until > (select workhorse.clock())
group by served.queue

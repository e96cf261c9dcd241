-- Returns a row if other job stores have all of a queue's slots, on each live node that serves it.
-- Locks: none.
-- Indexes: none; it scans worker, which is small.
select true
from workhorse.worker
where :queue = any (queues) and alive_until > (select workhorse.clock())
having bool_and(coalesce(workload -> 'filledByOtherStores' @> to_jsonb(cast(:queue as text)), false))

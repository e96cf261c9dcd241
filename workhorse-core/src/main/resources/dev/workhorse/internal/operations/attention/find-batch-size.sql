-- Returns how many jobs of a type one slot of a queue can run at once. It is null if the type runs in batches, but only
-- on nodes before schema version 7, which do not report their size.
-- Locks: none.
-- Indexes: none; it scans worker, which is small.
select case when bool_or(:type = any (batch_types)) then max(cast(batch_sizes ->> :type as integer)) else 1 end as size
from workhorse.worker
where :queue = any (queues) and alive_until > (select workhorse.clock())

-- Lists the queues whose limits are overridden.
-- Locks: none.
-- Index: queue_override_pk.
select queue
from workhorse.queue_override
where limits is not null
order by queue

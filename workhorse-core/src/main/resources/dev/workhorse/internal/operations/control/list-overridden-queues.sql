-- Lists the queues whose limits are overridden. Locks nothing. Index: queue_override_pk.
select queue
from workhorse.queue_override
where limits is not null
order by queue

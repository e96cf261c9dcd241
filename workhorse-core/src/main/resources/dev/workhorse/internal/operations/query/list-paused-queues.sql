-- Lists the paused queues.
-- Locks: none.
-- Indexes: none; it scans queue_control, which is small.
select queue, paused_at, paused_by, reason
from workhorse.queue_control
order by queue
limit 1000

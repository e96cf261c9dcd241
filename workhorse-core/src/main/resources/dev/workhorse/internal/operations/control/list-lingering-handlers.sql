-- Lists the lingering handlers of live nodes, oldest first. A lingering handler is still running although its attempt
-- is over, for example after a timeout.
-- Locks: none.
-- Indexes: none; it scans lingering_handler and worker, which are small.
select handler.job_id, handler.queue, handler.type, handler.cause, handler.since, worker.name as node
from workhorse.live_lingering_handler as handler
join workhorse.worker on worker.id = handler.worker
order by handler.since, handler.job_id

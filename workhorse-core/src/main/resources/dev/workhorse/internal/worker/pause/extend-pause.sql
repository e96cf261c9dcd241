-- Pauses a queue for :delay_ms at the request of a job's handler. Does nothing if the queue is already paused for
-- longer, or if the job's data was erased on request. An open circuit breaker stays open.
-- Locks: the queue's row in queue_control, and waits for it.
-- Indexes: queue_control_pk, job_pk.
insert into workhorse.queue_control (queue, paused_at, paused_by, reason, source, until)
select :queue, moment.at, :by, :reason, 'handler', moment.at + cast(:delay_ms as bigint) * interval '1 millisecond'
from (select workhorse.clock() as at) as moment
where (select job.options -> 'erased' from workhorse.job where job.id = :job_id) is null
on conflict (queue) do update
set paused_by = excluded.paused_by,
    reason = excluded.reason,
    source = excluded.source,
    until = excluded.until
where queue_control.until < excluded.until

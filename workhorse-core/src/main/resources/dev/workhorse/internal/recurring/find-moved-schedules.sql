-- Finds the recurring jobs that were created at run time without naming a queue, and whose queue is no longer that of
-- their type. :queues has the queue of each of the :types. Leaves out those that have ended.
-- Locks: none.
-- Indexes: none; it scans recurring_job.
select schedule.type, schedule.queue, min(schedule.name) as first_name
from workhorse.recurring_job as schedule
join unnest(cast(:types as text[]), cast(:queues as text[])) as declared (type, queue) on declared.type = schedule.type
where schedule.queue <> declared.queue
  and schedule.declared_by is null
  and (schedule.next_at is not null or schedule.paused is not null)
  and not schedule.options @> '{"given": ["queue"]}'
group by schedule.type, schedule.queue

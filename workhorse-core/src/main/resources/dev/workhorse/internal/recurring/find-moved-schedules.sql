-- Finds the recurring jobs that were created at run time without naming a queue, and whose queue is no longer that of
-- their type. :queues has the queue of each of the :types. Leaves out those that have ended, and those with a payload
-- if their type is among the :open_types: the payload may be of a subclass with its own queue, and no class is stored.
-- Locks: none.
-- Indexes: none; it scans recurring_job.
select schedule.type, schedule.queue, min(schedule.name) as first_name
from workhorse.recurring_job as schedule
join unnest(cast(:types as text[]), cast(:queues as text[])) as declared (type, queue) on declared.type = schedule.type
where schedule.queue <> declared.queue
  and schedule.declared_by is null
  and (schedule.next_at is not null or schedule.paused is not null)
  and not schedule.options @> '{"given": ["queue"]}'
  and (schedule.type <> all (cast(:open_types as text[])) or schedule.payload = 'null')
group by schedule.type, schedule.queue

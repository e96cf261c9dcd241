-- A subquery for the ids of the jobs that were created for the event given.id. dispatch-events.sql copies the first
-- half of the event's id into the ids of these jobs, so a range scan of the primary key finds them.
select job.id
from workhorse.job
where job.id between cast(left(cast(given.id as text), 19) || '8000-000000000000' as uuid)
    and cast(left(cast(given.id as text), 19) || '8fff-ffffffffffff' as uuid)
  and job.event ->> 'id' = cast(given.id as text)

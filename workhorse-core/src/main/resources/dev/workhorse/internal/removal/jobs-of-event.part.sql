-- The jobs that were made for the event given.id. dispatch-events.sql derives the first half of their ids from it.
select job.id
from workhorse.job
where job.id between cast(left(cast(given.id as text), 19) || '8000-000000000000' as uuid)
    and cast(left(cast(given.id as text), 19) || '8fff-ffffffffffff' as uuid)
  and job.event ->> 'id' = cast(given.id as text)

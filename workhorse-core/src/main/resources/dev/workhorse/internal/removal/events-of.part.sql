-- The events that the job given.id emitted or was made for. The latter may no longer be stored.
select event.id from workhorse.event where event.emitted_by = given.id
union all
select cast(job.event ->> 'id' as uuid) from workhorse.job where job.id = given.id and job.event is not null
offset 0

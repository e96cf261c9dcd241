-- The rows of event that are erased with the job given.id.
select event.id from workhorse.event where event.job_id = given.id
union all
\ir events-of.part.sql

-- A subquery for the rows of the event table that must be blanked to erase the personal data of given.id. If that id is
-- a job's, these are the job's signals. If it is an event's, it is the event itself.
select event.id from workhorse.event where event.job_id = given.id
union all
select event.id from workhorse.event where event.id = given.id
offset 0

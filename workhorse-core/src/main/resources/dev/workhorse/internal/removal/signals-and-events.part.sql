-- The rows of event that are erased for given.id, a member of a family: the signals of a job, or the event itself.
select event.id from workhorse.event where event.job_id = given.id
union all
select event.id from workhorse.event where event.id = given.id
offset 0

-- Returns the events that a job's waits have already received, so that no event ends two of its waits.
-- Locks nothing. Index: job_wait_pk.
-- This is a stored function because three lookups of events share it.
create function workhorse.received_events(of_job uuid) returns setof uuid
language sql stable
as $$
select job_wait.event_id from workhorse.job_wait where job_wait.job_id = of_job and job_wait.event_id is not null
$$;

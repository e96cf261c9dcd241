-- Returns the events that the waits of a job have received.
create function workhorse.received_events(of_job uuid) returns setof uuid
language sql stable
as $$
select job_wait.event_id from workhorse.job_wait where job_wait.job_id = of_job and job_wait.event_id is not null
$$;

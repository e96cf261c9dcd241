-- Returns the earliest due time of those of the given jobs that are ready in a queue, or null if none is.
-- Locks nothing. Index: job_run_pk.
-- A function because few claims need it, and as a subquery it would be set up for each.
create function workhorse.ready_since(of_queue text, job_ids uuid[]) returns timestamptz
language plpgsql stable
as $$
begin
  return (
    select min((
      select job_run.run_at
      from workhorse.job_run
      where job_run.job_id = given.job_id
        and concat(job_run.queue) = of_queue
        and concat(job_run.state) = 'ready'
    ))
    from unnest(job_ids) as given (job_id)
  );
end
$$;

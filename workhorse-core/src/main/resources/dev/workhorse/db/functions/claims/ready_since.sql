-- Returns the earliest due time among the given jobs, counting only jobs that are ready in the given queue. Returns
-- null if no job is ready.
-- Locks nothing. Index: job_run_pk.
-- This is a stored function because few claims need it, and PostgreSQL would initialize a subquery for every claim.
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

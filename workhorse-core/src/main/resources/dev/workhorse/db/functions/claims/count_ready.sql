-- Counts the ready jobs of a queue, up to max_jobs.
-- Locks nothing. Index: job_run_ready_idx.
-- A function because requests run it on the application's connections. There, a plan that was made while job_run was
-- nearly empty would read the whole table for each request.
create function workhorse.count_ready(of_queue text, max_jobs integer) returns bigint
language plpgsql stable
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
as $$
begin
  return (
    select count(*)
    from (
      select from workhorse.job_run where job_run.queue = of_queue and job_run.state = 'ready' limit max_jobs
    ) as ready
  );
end
$$;

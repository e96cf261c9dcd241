-- Counts the ready jobs of a queue that are not parked, up to max_jobs.
-- Locks nothing. Index: job_run_ready_idx.
-- This is a stored function because requests run it on the application's connections. Without the function's planner
-- settings, a plan that was cached there while job_run was nearly empty would read the whole table for each request.
create function workhorse.count_ready(of_queue text, max_jobs integer) returns bigint
language plpgsql stable
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
as $$
declare
  jobs integer;
  any_parked boolean;
begin
  -- Every direct start calls this, and one plain scan is cheaper than the two that skip parked jobs.
  select count(*), bool_or(-ready.priority > workhorse.last_claimed_rank()) into jobs, any_parked
  from (
    select job_run.priority from workhorse.job_run where job_run.queue = of_queue and job_run.state = 'ready'
    limit max_jobs
  ) as ready;
  if any_parked then
    select count(*) into jobs from (select from workhorse.unparked_jobs(of_queue, max_jobs) limit max_jobs) as ready;
  end if;
  return jobs;
end
$$;

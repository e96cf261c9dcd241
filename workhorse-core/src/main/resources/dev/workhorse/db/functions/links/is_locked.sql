-- Returns whether another transaction has locked a job's row in job or job_run.
-- Locks both if they are free, and never waits. Indexes: job_pk, job_run_pk.
-- This is a stored function because it gives a name to one step of check_waiters. It relies on the lock and the planner
-- settings of that caller.
create function workhorse.is_locked(of_job uuid) returns boolean
language plpgsql
as $$
begin
  perform from workhorse.job where id = of_job for no key update skip locked;
  if not found then
    return exists (select from workhorse.job where id = of_job);
  end if;
  perform from workhorse.job_run where job_id = of_job for no key update skip locked;
  return not found and exists (select from workhorse.job_run where job_id = of_job);
end
$$;

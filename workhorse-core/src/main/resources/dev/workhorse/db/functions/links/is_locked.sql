-- Returns whether another transaction has locked a job or its run.
-- Locks both if they are free, and never waits. Indexes: job_pk, job_run_pk.
-- A function because it names one step of check_waiters, whose lock and planner settings it relies on.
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

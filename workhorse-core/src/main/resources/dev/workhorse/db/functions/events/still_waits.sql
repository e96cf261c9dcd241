-- Returns whether a suspended job still has to wait for a child, an event or the end of a sleep. of_fence identifies
-- the suspended attempt, whose waits are checked.
-- To stay cheap for a job with many children, the scan starts at the child that was unfinished at the last check, and
-- wraps around. So finished children are read again only when all later ones have finished too. The starting point is
-- stored in check_from of the job's first job_wait row by name.
-- Locks that row to update check_from, and skips the update if another transaction has locked the row. Indexes:
-- job_wait_pk, job_run_pk.
-- This is a stored function because it reads and writes for each job that promote-jobs.sql checks, and needs its own
-- planner settings.
create function workhorse.still_waits(of_job uuid, of_fence bigint) returns boolean
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  first_name text;
  start text;
  pending record;
begin
  select name, coalesce(check_from, name) into first_name, start
  from workhorse.job_wait
  where job_id = of_job
  order by name
  limit 1;
  select wait.name, wait.kind into pending
  from (
    (select * from workhorse.job_wait where job_id = of_job and name >= start order by name)
    union all
    (select * from workhorse.job_wait where job_id = of_job and name < start order by name)
    offset 0
  ) as wait
  where case
    when wait.fence <> of_fence or wait.ended_at is not null then false
    when wait.kind = 'child' then (select true from workhorse.job_run where job_run.job_id = wait.child_id)
    when wait.kind = 'event' then workhorse.first_event(of_job, wait.event, wait.filter, wait.emitted_from) is null
    else true
  end
  limit 1;
  if pending.kind = 'child' and pending.name <> start then
    perform from workhorse.job_wait where job_id = of_job and name = first_name for no key update skip locked;
    if found then
      update workhorse.job_wait set check_from = pending.name where job_id = of_job and name = first_name;
    end if;
  end if;
  return pending.name is not null;
end
$$;

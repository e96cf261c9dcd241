-- Returns whether a suspended attempt still has something to wait for. It starts at the child that was live at the last
-- check and wraps around, so it rereads finished children only when no later one is live. It stores that cursor in
-- check_from of the job's first wait.
-- Locks that wait to move the cursor, and leaves the cursor alone if the wait is locked. Indexes: job_wait_pk,
-- job_run_pk.
-- A function because it reads and writes for each job that the promoter checks, and needs its own planner settings.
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

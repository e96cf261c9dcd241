-- Selects the first job of each locked key of an ordered queue, if that job is ready and the limits allow it, and
-- returns the ctids. Jobs in held_back are left out.
-- Locks the runs for no key update. If a first job is locked, it skips the key, so no other job overtakes it. Indexes:
-- job_run_order_idx, job_run_holder_idx, start_log_pk.
-- A function because its query takes a new snapshot, so it counts the jobs of every claim that held these keys before.
create function workhorse.lock_jobs_in_order(claim workhorse.key_claim, keys text[], held_back uuid[]) returns tid[]
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  moment timestamptz := workhorse.clock();
begin
  return array(
    select job_run.ctid
    from workhorse.job_run
    where job_run.job_id <> all (held_back)
      and job_run.ctid = any (array(
        select first.row_id
        from unnest(keys) as locked (key)
        cross join workhorse.key_capacity(claim, locked.key, moment) as capacity
        cross join workhorse.first_in_order(claim.queue, locked.key) as first
        where capacity.jobs > 0 and first.state = 'ready' and first.type = any (claim.types)
      ))
    for no key update skip locked
  );
end
$$;

-- Selects and locks the jobs that a claim starts in an ordered queue, and returns the ctids of their job_run rows. For
-- each of the given concurrency keys, which the claim has locked, it takes the first job in line, if that job is ready
-- and the key's limits allow a start. The jobs in held_back are left out, because they must wait for a lingering
-- handler (one that still runs after its attempt ended).
-- Locks the job_run rows for no key update. If another transaction has locked a key's first job, the key is skipped, so
-- that no later job overtakes the first. Indexes: job_run_order_idx, job_run_holder_idx, start_log_pk.
-- This is a stored function because its query takes a new snapshot, so it counts the jobs of every claim that held
-- these keys before.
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

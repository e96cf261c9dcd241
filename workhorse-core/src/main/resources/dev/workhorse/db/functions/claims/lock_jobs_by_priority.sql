-- Selects the jobs to start for keys that the claim has locked, and returns their ctids. Each key gives as many jobs as
-- its limits allow, by priority and then due time, down to the lowest priority at which the key was found. Jobs in
-- held_back are left out.
-- Locks the runs for no key update, and skips locked ones. Indexes: job_run_turn_idx, job_run_holder_idx,
-- start_log_pk.
-- A function because its query takes a new snapshot, so it counts the jobs of every claim that held these keys before.
create function workhorse.lock_jobs_by_priority(
  claim workhorse.key_claim, keys text[], ranks integer[], held_back uuid[], known_ranks integer[]
)
returns tid[]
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
    with level as materialized (
      select of_queue.rank from workhorse.ranks_of(claim.queue, known_ranks) as of_queue
    )
    select jobs.row_id
    from (select key, max(rank) as rank from unnest(keys, ranks) as given (key, rank) group by key) as locked
    cross join workhorse.key_capacity(claim, locked.key, moment) as capacity
    cross join lateral (
      select job.row_id
      from level
      cross join lateral (
        select ready.row_id
        from workhorse.ready_by_key as ready
        where ready.queue = claim.queue and ready.rank = level.rank and ready.key = locked.key
          and ready.type = any (claim.types)
          and ready.job_id <> all (held_back)
        order by ready.run_at, ready.job_id
        limit capacity.jobs
        for no key update skip locked
      ) as job
      where level.rank <= locked.rank
      limit greatest(0, capacity.jobs)
    ) as jobs
  );
end
$$;

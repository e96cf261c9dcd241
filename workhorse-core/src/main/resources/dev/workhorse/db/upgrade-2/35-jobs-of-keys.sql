--liquibase formatted sql

-- These functions lock the jobs that a claim may start, once it has locked their keys. They are volatile, so they see
-- every claim that held these locks before: a count may be too high, but never too low. They skip locked jobs.

-- Locks as many jobs of each key as it has capacity for, down to the lowest priority at which the key was found.
--changeset workhorse:2-lock-jobs-by-priority splitStatements:false
create function ${schema}.lock_jobs_by_priority(
  claim ${schema}.key_claim, keys text[], ranks integer[], held_back uuid[]
)
returns tid[]
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  moment timestamptz := ${schema}.clock();
begin
  return array(
    with recursive level (rank) as (
      select first.rank from ${schema}.next_rank(claim.queue, -32768) as first
      union all
      select next.rank from level cross join ${schema}.next_rank(claim.queue, level.rank) as next
    )
    select jobs.row_id
    from (select key, max(rank) as rank from unnest(keys, ranks) as given (key, rank) group by key) as locked
    cross join ${schema}.key_capacity(claim, locked.key, moment) as capacity
    cross join lateral (
      select job.row_id
      from level
      cross join lateral (
        select ready.row_id
        from ${schema}.ready_by_key as ready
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

-- Locks the first job of each key of an ordered queue. The job is chosen before it is locked, so no other overtakes it.
--changeset workhorse:2-lock-jobs-in-order splitStatements:false
create function ${schema}.lock_jobs_in_order(claim ${schema}.key_claim, keys text[], held_back uuid[]) returns tid[]
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  moment timestamptz := ${schema}.clock();
begin
  return array(
    select job_run.ctid
    from ${schema}.job_run
    where job_run.job_id <> all (held_back)
      and job_run.ctid = any (array(
        select first.row_id
        from unnest(keys) as locked (key)
        cross join ${schema}.key_capacity(claim, locked.key, moment) as capacity
        cross join ${schema}.first_in_order(claim.queue, locked.key) as first
        where capacity.jobs > 0 and first.state = 'ready' and first.type = any (claim.types)
      ))
    for no key update skip locked
  );
end
$$;

-- Locks the next keys, then their jobs. If it gives up behind many full keys, it also tries the keys whose jobs have
-- just ended on the claiming node. Early means that keys are left which may have a job to start.
--changeset workhorse:2-lock-jobs-in-turns splitStatements:false
create function ${schema}.lock_jobs_in_turns(
  claim ${schema}.key_claim, start ${schema}.turn, max_skipped integer, freed_keys text[], held_back uuid[],
  out row_ids tid[], out stop ${schema}.turn, out early boolean, out busy boolean, out rate_free_at timestamptz
)
language plpgsql volatile
as $$
declare
  walk record := ${schema}.lock_next_keys(claim, start, max_skipped);
  keys text[] := walk.keys;
  ranks integer[] := walk.ranks;
  freed text;
begin
  stop := walk.stop;
  busy := walk.busy;
  rate_free_at := walk.rate_free_at;
  if walk.gave_up then
    foreach freed in array freed_keys loop
      if ${schema}.try_lock_key(claim.queue, freed) then
        keys := keys || freed;
        ranks := ranks || stop.rank;
      else
        busy := true;
      end if;
    end loop;
  end if;
  row_ids := case
    when cardinality(keys) = 0 then '{}'
    when claim.ordered then ${schema}.lock_jobs_in_order(claim, keys, held_back)
    else ${schema}.lock_jobs_by_priority(claim, keys, ranks, held_back)
  end;
  early := walk.gave_up or (cardinality(walk.keys) >= claim.max_jobs and cardinality(row_ids) < claim.max_jobs);
end
$$;

-- Visits the concurrency keys of a queue round robin, and locks the keys that have a job to start. It stops when it has
-- found claim.max_jobs jobs, has skipped max_skipped keys, or has seen every key. It counts a key's jobs before it
-- locks the key, so the caller must count again. Returns:
-- - keys, ranks: the key and the rank (negated priority) of each job found;
-- - stop: the round-robin cursor at which it stopped;
-- - gave_up: whether it stopped because of max_skipped;
-- - busy: whether another claim had locked one of the keys;
-- - rate_free_at: the earliest time at which a key that has reached its rate limit may start a job again.
-- If only_keys is not null, only those keys are visited (see next_turn). The ranks in known_ranks are assumed to have
-- jobs, which saves a lookup (see next_rank).
-- Tries the advisory locks of the keys, and never waits. Indexes: job_run_turn_idx, job_run_order_idx,
-- job_run_holder_idx, start_log_pk.
-- This is a stored function because it needs its own planner settings.
create function workhorse.lock_next_keys(
  claim workhorse.key_claim, start workhorse.turn, max_skipped integer, only_keys text[], known_ranks integer[],
  out keys text[], out ranks integer[], out stop workhorse.turn, out gave_up boolean, out busy boolean,
  out rate_free_at timestamptz
)
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  moment timestamptz := workhorse.clock();
begin
  stop := start;
  with recursive walk (step, rank, round, key, keys, ranks, skipped, busy, rate_free_at) as (
    select
      0, start.rank, start.round, start.key, cast('{}' as text[]), cast('{}' as integer[]), 0, false,
      cast(null as timestamptz)
    union all
    select
      walk.step + 1, next.rank, next.round, next.key,
      case when lock.taken then walk.keys || array_fill(next.key, array[jobs.count]) else walk.keys end,
      case when lock.taken then walk.ranks || array_fill(next.rank, array[jobs.count]) else walk.ranks end,
      walk.skipped + cast(next.first_type is not null and lock.taken is not true as integer),
      walk.busy or lock.taken is false,
      least(walk.rate_free_at, case when next.first_type is not null then capacity.rate_free_at end)
    from walk
    cross join workhorse.next_turn(
      claim.queue, (start.first_key, walk.rank, walk.round, walk.key), only_keys, known_ranks
    ) as next
    cross join workhorse.key_capacity(claim, next.key, moment) as capacity
    -- Subtract the jobs of this key that were already found at a higher priority.
    cross join workhorse.startable_jobs(
      claim, next.rank, next.key, next.first_type, capacity.jobs - cardinality(array_positions(walk.keys, next.key))
    ) as jobs
    cross join lateral (
      select case when jobs.count > 0 then workhorse.try_lock_key(claim.queue, next.key) end as taken offset 0
    ) as lock
    where cardinality(walk.keys) < claim.max_jobs
      and walk.skipped < max_skipped
  )
  select
    walk.keys, walk.ranks, walk.rank, walk.round, walk.key, walk.skipped = max_skipped, walk.busy, walk.rate_free_at
  into keys, ranks, stop.rank, stop.round, stop.key, gave_up, busy, rate_free_at
  from walk
  order by walk.step desc
  limit 1;
end
$$;

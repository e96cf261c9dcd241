--liquibase formatted sql

-- The keys of a queue take turns. PostgreSQL inlines the stable SQL functions, so calling them costs nothing.

-- A cursor over the keys of a queue. A rank is a negated priority, and has two rounds: from behind first_key to the
-- last key, then from the beginning to first_key.
--changeset workhorse:2-turn
create type ${schema}.turn as (first_key text, rank integer, round integer, key text);

-- The ready jobs that have a concurrency key, in the terms of job_run_turn_idx.
--changeset workhorse:2-ready-by-key
create view ${schema}.ready_by_key as
select
  job_run.ctid as row_id, job_run.job_id, job_run.queue, job_run.type, job_run.run_at, -job_run.priority as rank,
  case job_run.state when 'ready' then job_run.concurrency_key end as key
from ${schema}.job_run
where case job_run.state when 'ready' then job_run.concurrency_key end is not null;
select ${schema}.copy_grants('ready_by_key');

--changeset workhorse:2-next-rank splitStatements:false
create function ${schema}.next_rank(of_queue text, after_rank integer) returns table (rank integer)
language sql stable
as $$
select cast(ready.rank as integer)
from ${schema}.ready_by_key as ready
where ready.queue = of_queue and ready.rank > after_rank
order by ready.rank
limit 1
$$;

-- Moves the cursor with one descent of the index: to the next key, or else to the beginning of the next round or rank.
-- Returns the type of the key's first job, null at a beginning, and no row at the end.
--changeset workhorse:2-next-turn splitStatements:false
create function ${schema}.next_turn(of_queue text, turn ${schema}.turn)
returns table (rank integer, round integer, key text, first_type text)
language sql stable
as $$
select turn.rank, turn.round, following.key, following.type
from (
  select ready.key, ready.type
  from ${schema}.ready_by_key as ready
  where ready.queue = of_queue and ready.rank = turn.rank and ready.key > turn.key
  order by ready.key
  limit 1
) as following
where turn.round = 1 or following.key <= turn.first_key
union all
select turn.rank, 2, '', null where turn.round = 1
union all
select next.rank, 1, turn.first_key, null from ${schema}.next_rank(of_queue, turn.rank) as next
limit 1
$$;

-- Counts the jobs that a claim could take from a key with the given capacity.
--changeset workhorse:2-startable-jobs splitStatements:false
create function ${schema}.startable_jobs(
  claim ${schema}.key_claim, of_rank integer, of_key text, first_type text, capacity bigint
)
returns table (count integer)
language sql stable
as $$
select case
  when first_type is null or capacity <= 0 then 0
  when claim.ordered then coalesce((
    select cast(first.state = 'ready' and first.type = any (claim.types) as integer)
    from ${schema}.first_in_order(claim.queue, of_key) as first
  ), 0)
  when capacity = 1 and first_type = any (claim.types) then 1
  else cardinality(array(
    select true
    from ${schema}.ready_by_key as ready
    where ready.queue = claim.queue and ready.rank = of_rank and ready.key = of_key and ready.type = any (claim.types)
    limit capacity
  ))
end
offset 0
$$;

-- Goes from key to key and locks those that have a job to start, until it has found enough jobs or skipped max_skipped
-- keys. Returns the key and the rank of each job found, where it stopped, whether another claim had locked a key, and
-- when a skipped key's rate allows another start. It counts before it locks, so the caller must count again.
--changeset workhorse:2-lock-next-keys splitStatements:false
create function ${schema}.lock_next_keys(
  claim ${schema}.key_claim, start ${schema}.turn, max_skipped integer,
  out keys text[], out ranks integer[], out stop ${schema}.turn, out gave_up boolean, out busy boolean,
  out rate_free_at timestamptz
)
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  moment timestamptz := ${schema}.clock();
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
    cross join ${schema}.next_turn(claim.queue, (start.first_key, walk.rank, walk.round, walk.key)) as next
    cross join ${schema}.key_capacity(claim, next.key, moment) as capacity
    -- less the jobs of this key that it has found at a higher priority
    cross join ${schema}.startable_jobs(
      claim, next.rank, next.key, next.first_type, capacity.jobs - cardinality(array_positions(walk.keys, next.key))
    ) as jobs
    cross join lateral (
      select case when jobs.count > 0 then ${schema}.try_lock_key(claim.queue, next.key) end as taken offset 0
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

-- Advances the round-robin cursor over the concurrency keys of a queue by one step. The type of that cursor is called
-- "turn". The cursor visits the priorities from the highest down, and stores each as a rank (the negated priority).
-- Within a rank it wraps around in two rounds: first the keys that sort after its starting key, turn.first_key, then
-- the keys up to that one.
-- Returns the new position, and in first_type the job type of that key's first ready job. first_type is null if the
-- step only moves on to the next round or rank. Returns no row after the last rank.
-- If only_keys is not null, only those keys are visited, and they must be sorted. first_type is then also null for a
-- key that has no job of the current rank.
-- Locks nothing. Index: job_run_turn_idx.
-- This is a stored function because it gives a name to one step of lock_next_keys, into which PostgreSQL inlines it.
create function workhorse.next_turn(of_queue text, turn workhorse.turn, only_keys text[], known_ranks integer[])
returns table (rank integer, round integer, key text, first_type text)
language sql stable
as $$
select turn.rank, turn.round, following.key, following.type
from (
  (
    select ready.key, ready.type
    from workhorse.ready_by_key as ready
    where only_keys is null and ready.queue = of_queue and ready.rank = turn.rank and ready.key > turn.key
    order by ready.key
    limit 1
  )
  union all
  select given.key, (
    select ready.type
    from workhorse.ready_by_key as ready
    where ready.queue = of_queue and ready.rank = turn.rank and ready.key = given.key
    limit 1
  )
  from (select only_keys[width_bucket(turn.key, only_keys) + 1] as key) as given
  where given.key is not null
) as following
where turn.round = 1 or following.key <= turn.first_key
union all
select turn.rank, 2, '', null where turn.round = 1
union all
select next.rank, 1, turn.first_key, null from workhorse.next_rank(of_queue, turn.rank, known_ranks) as next
limit 1
$$;

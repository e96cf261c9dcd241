-- Advances the cursor by which the concurrency keys of a queue take turns. Each rank (negated priority) has two rounds:
-- the keys after first_key, then the keys up to it. Returns the next key with the type of its first ready job. Returns
-- a null type when it moves on to the next round or rank, and no row at the end.
-- If only_keys is not null, it visits only those, which must be sorted. One without a job of that rank has no type.
-- Locks nothing. Index: job_run_turn_idx.
-- A function because it names one step of lock_next_keys, into which PostgreSQL inlines it.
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

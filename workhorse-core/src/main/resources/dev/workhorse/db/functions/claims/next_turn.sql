-- Moves the cursor with one descent of the index: to the next key, or else to the beginning of the next round or rank.
-- Returns the type of the key's first job, null at a beginning, and no row at the end.
create function workhorse.next_turn(of_queue text, turn workhorse.turn)
returns table (rank integer, round integer, key text, first_type text)
language sql stable
as $$
select turn.rank, turn.round, following.key, following.type
from (
  select ready.key, ready.type
  from workhorse.ready_by_key as ready
  where ready.queue = of_queue and ready.rank = turn.rank and ready.key > turn.key
  order by ready.key
  limit 1
) as following
where turn.round = 1 or following.key <= turn.first_key
union all
select turn.rank, 2, '', null where turn.round = 1
union all
select next.rank, 1, turn.first_key, null from workhorse.next_rank(of_queue, turn.rank) as next
limit 1
$$;

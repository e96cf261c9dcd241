-- Returns the next rank after the given one at which a queue has ready jobs with a concurrency key, or no row. A rank
-- is a negated priority, so this is the next lower priority. It takes known_ranks to have jobs, because looking would
-- read the entries that an old snapshot keeps there. They must be sorted, and may be null.
-- Locks nothing. Index: job_run_turn_idx.
-- A function because several queries step through the priorities.
create function workhorse.next_rank(of_queue text, after_rank integer, known_ranks integer[])
returns table (rank integer)
language sql stable
as $$
select next.rank
from (
  select coalesce((
    select cast(ready.rank as integer)
    from workhorse.ready_by_key as ready
    where ready.queue = of_queue and ready.rank > after_rank and ready.rank < coalesce(known.rank, 32768)
    order by ready.rank
    limit 1
  ), known.rank) as rank
  from (select known_ranks[width_bucket(after_rank, known_ranks) + 1] as rank) as known
  offset 0
) as next
where next.rank is not null
$$;

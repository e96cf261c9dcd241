-- Returns the next lower priority at which a queue has ready jobs with a concurrency key, or no row. Priorities are
-- given and returned as ranks, and a rank is a negated priority.
-- The ranks in known_ranks are assumed to have jobs, without a lookup. During a long transaction, a lookup at those
-- ranks would read many dead index entries that vacuum cannot remove. known_ranks must be sorted, and may be null.
-- Locks nothing. Index: job_run_turn_idx.
-- This is a stored function because several queries step through the priorities.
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

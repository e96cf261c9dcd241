-- Returns the next rank after the given one at which a queue has ready jobs with a concurrency key, or no row.
-- Locks nothing. Index: job_run_turn_idx.
-- A function because nodes of schema versions 2 to 4 call it.
create function workhorse.next_rank(of_queue text, after_rank integer) returns table (rank integer)
language sql stable
as $$
select cast(ready.rank as integer)
from workhorse.ready_by_key as ready
where ready.queue = of_queue and ready.rank > after_rank
order by ready.rank
limit 1
$$;

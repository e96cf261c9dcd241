-- Lists the priorities at which a queue has ready jobs with a concurrency key, highest first. They are returned as
-- ranks, and a rank is a negated priority. The ranks in known_ranks are assumed to have jobs, and are included without
-- a lookup (see next_rank).
-- Locks nothing. Index: job_run_turn_idx.
-- This is a stored function because the search for keys and the selection of their jobs share it. PostgreSQL inlines
-- it.
create function workhorse.ranks_of(of_queue text, known_ranks integer[]) returns table (rank integer)
language sql stable
as $$
with recursive level (rank) as (
  select first.rank from workhorse.next_rank(of_queue, -32768, known_ranks) as first
  union all
  select next.rank from level cross join workhorse.next_rank(of_queue, level.rank, known_ranks) as next
)
select level.rank from level
$$;

-- Returns the next page of the concurrency keys that have a ready job in a queue: up to max_keys keys after the
-- position (after_rank, after_key). They are ordered by rank (negated priority) and then by key, so a key appears once
-- for each rank at which it has jobs. last_rank is the rank of the last key returned.
-- Locks nothing. Index: job_run_turn_idx.
-- This is a stored function because it gives a name to one step of search_keys.
create function workhorse.slice_of_keys(
  of_queue text, after_rank integer, after_key text, max_keys integer, out keys text[], out last_rank integer
)
language plpgsql stable
as $$
begin
  with recursive walk (step, rank, key) as (
    select 0, after_rank, after_key
    union all
    select walk.step + 1, cast(next.rank as integer), next.key
    from walk
    cross join lateral (
      select ready.rank, ready.key
      from workhorse.ready_by_key as ready
      where ready.queue = of_queue and (ready.rank, ready.key) > (walk.rank, walk.key)
      order by ready.rank, ready.key
      limit 1
    ) as next
    where walk.step < max_keys
  )
  select coalesce(array_agg(walk.key order by walk.step), '{}'), max(walk.rank)
  into keys, last_rank
  from walk
  where walk.step > 0;
end
$$;

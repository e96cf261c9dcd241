-- Counts the ready jobs that a claim could start for one concurrency key and rank (negated priority), up to capacity.
-- Only job types that the node handles count, and in an ordered queue only the key's first job. first_type is the type
-- of the key's first ready job, as next_turn returns it, which often saves the lookup.
-- Locks nothing. Indexes: job_run_turn_idx, job_run_order_idx.
-- This is a stored function because it gives a name to one step of lock_next_keys, into which PostgreSQL inlines it.
create function workhorse.startable_jobs(
  claim workhorse.key_claim, of_rank integer, of_key text, first_type text, capacity bigint
)
returns table (count integer)
language sql stable
as $$
select case
  when first_type is null or capacity <= 0 then 0
  when claim.ordered then coalesce((
    select cast(first.state = 'ready' and first.type = any (claim.types) as integer)
    from workhorse.first_in_order(claim.queue, of_key) as first
  ), 0)
  when capacity = 1 and first_type = any (claim.types) then 1
  else cardinality(array(
    select true
    from workhorse.ready_by_key as ready
    where ready.queue = claim.queue and ready.rank = of_rank and ready.key = of_key and ready.type = any (claim.types)
    limit capacity
  ))
end
offset 0
$$;

-- Returns the eligible ("open") concurrency keys among the candidates, sorted, and at most claim.max_jobs of them. A
-- key is eligible if it is below its limits and has a ready job, at one of the given ranks (negated priorities), that
-- the claim could start. rate_holds is true if a candidate has such a job but has reached its rate limit.
-- Such a candidate is returned all the same if it has two rates of its own. Its entries in start_log expire with the
-- longer rate, so search_keys would not find it again when the shorter one allows a start.
-- Locks nothing. Indexes: job_run_turn_idx, job_run_order_idx, job_run_holder_idx, start_log_pk, key_limit_pk,
-- key_limit_queue_idx.
-- This is a stored function because it gives a name to one step of search_keys.
create function workhorse.open_keys(
  claim workhorse.key_claim, candidates text[], ranks integer[], moment timestamptz
)
returns table (keys text[], rate_holds boolean)
language sql stable
as $$
select
  coalesce((array_agg(waiting.key order by waiting.key) filter (
    where capacity.jobs > 0 or case
      when capacity.rate_free_at is not null
        and (select workhorse.queues_with_key_limits(array[claim.queue]) is not null)
      then (select count(*) > 1 from workhorse.own_limits(claim.queue, waiting.key, moment))
    end
  ))[:claim.max_jobs], '{}'),
  count(capacity.rate_free_at) > 0
from (
  select candidate.key
  from (select distinct unnest(candidates) as key offset 0) as candidate
  where case
    when claim.ordered then (
      select first.state = 'ready' and first.type = any (claim.types)
      from workhorse.first_in_order(claim.queue, candidate.key) as first
    )
    else (
      select true
      from unnest(ranks) as level (rank)
      cross join lateral (
        select
        from workhorse.ready_by_key as ready
        where ready.queue = claim.queue and ready.rank = level.rank and ready.key = candidate.key
          and ready.type = any (claim.types)
        limit 1
      ) as job
      limit 1
    )
  end
  offset 0
) as waiting
cross join workhorse.key_capacity(claim, waiting.key, moment) as capacity
$$;

-- Checks up to max_waiters waiters that watch the given jobs, which have just ended. It leaves their notices to
-- check_waiters, and reads no index from its start, so dead rows do not slow it down.
-- Locks: as check_waiters does. Index: job_waiter_watched_idx.
-- A function because each step must see the writes of the last, and one call cannot leave the lock with a frozen node.
create function workhorse.check_watchers(ended uuid[], max_waiters integer, max_links integer)
returns table (id uuid, queue text, type text, verdict text, wake_queue text)
language plpgsql
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse links of ${schema}', 0));
  return query
  select * from workhorse.check_each_waiter(array(
    select watcher.waiter
    from unnest(ended) as given (job_id)
    cross join lateral (
      select waiter from workhorse.job_waiter as waiter where waiter.watched_id = given.job_id
      order by waiter.job_id limit max_waiters for update skip locked
    ) as watcher
    limit max_waiters
  ), workhorse.clock(), max_links);
end
$$;

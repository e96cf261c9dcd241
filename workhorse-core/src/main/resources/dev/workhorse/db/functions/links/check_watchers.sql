-- Checks up to max_waiters dependent jobs that were waiting for the given jobs, which have just ended. This is a faster
-- alternative to the function check_waiters, which checks all dependents that are due: it finds the dependents by the
-- given ids and scans no index from its start, so dead tuples do not slow it down. The link_notice rows, which report
-- that those jobs have ended, stay for check_waiters to delete.
-- Locks: as check_waiters does. Index: job_waiter_watched_idx.
-- This is a stored function because each step must see the writes of the previous step. Also, with a single call, a
-- node that freezes between statements cannot keep the lock.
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

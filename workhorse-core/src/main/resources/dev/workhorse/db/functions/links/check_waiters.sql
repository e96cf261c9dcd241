-- Takes the notices, then checks up to max_waiters waiters that are due, as check_each_waiter does. Reads both from
-- since on, to skip the index entries that an old snapshot keeps.
-- Waits for the schema's advisory lock on links, so no notice is taken while a waiter starts to watch its job. Then
-- locks the waiters, and skips locked ones. Index: job_waiter_check_idx.
-- A function because each step must see the writes of the last, and one call cannot leave the lock with a frozen node.
create function workhorse.check_waiters(since timestamptz, max_waiters integer, max_links integer)
returns table (id uuid, queue text, type text, verdict text, wake_queue text)
language plpgsql
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  moment timestamptz;
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse links of ${schema}', 0));
  moment := workhorse.clock();
  perform workhorse.take_link_notices(since, moment, max_links);
  return query
  select * from workhorse.check_each_waiter(array(
    select waiter from workhorse.job_waiter as waiter where waiter.check_at between since and moment
    order by waiter.check_at, waiter.job_id limit max_waiters for update skip locked
  ), moment, max_links);
end
$$;

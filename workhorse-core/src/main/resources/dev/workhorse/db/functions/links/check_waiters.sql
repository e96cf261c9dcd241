-- Runs one round of dependency checks. First it processes the link_notice rows, each of which reports that a
-- prerequisite has ended (take_link_notices). Then it checks up to max_waiters dependent jobs that are due for a check
-- (check_each_waiter). Both scans begin at the time since, to skip dead index entries that a long transaction keeps
-- from vacuum.
-- Waits for the schema's advisory lock for dependency checks, so that no notice is consumed while a dependent is just
-- starting to wait for the job that the notice is about. Then locks the job_waiter rows, and skips locked ones. Index:
-- job_waiter_check_idx.
-- This is a stored function because each step must see the writes of the previous step. Also, with a single call, a
-- node that freezes between statements cannot keep the lock.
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

-- Locks a queue for a claim, and returns how many more of its jobs may start under its concurrency and rate limits. If
-- the rate limit is reached, rate_free_at says when to try again. Handlers that still run after their attempt has ended
-- (lingering handlers) count as running.
-- To skip dead index entries, the function counts only running jobs that started at or after running_since. Pass the
-- result earliest_start as running_since in the next call.
-- Waits for the queue's advisory lock, and holds it until the transaction ends. Indexes: job_run_running_idx,
-- start_log_pk.
-- This is a stored function because its queries take new snapshots after the wait, so they count the jobs of every
-- earlier claim.
create function workhorse.lock_queue(
  of_queue text, max_running integer, max_starts integer, span_ms bigint, running_since timestamptz,
  out jobs integer, out rate_free_at timestamptz, out earliest_start timestamptz
)
language plpgsql volatile
set enable_seqscan = off
set jit = off
as $$
declare
  moment timestamptz;
  started integer;
begin
  perform pg_advisory_xact_lock(workhorse.limit_lock(of_queue, null));
  moment := workhorse.clock();
  if max_running is not null then
    select
      max_running - count(*) - case
        when exists (select from workhorse.lingering_handler) then cardinality(workhorse.lingering_keys(of_queue))
        else 0
      end,
      least(moment, min(running.started_at))
    into jobs, earliest_start
    from (
      select job_run.started_at
      from workhorse.job_run
      where job_run.queue = of_queue and job_run.state = 'running' and job_run.started_at >= running_since
      order by job_run.started_at
      -- A claim that prefetches jobs may pass max_running = 0, and still needs earliest_start.
      limit greatest(max_running, 1)
    ) as running;
  end if;
  if max_starts is not null then
    select recent.count, case when recent.count >= max_starts then recent.fewer_at end into started, rate_free_at
    from workhorse.recent_starts(of_queue, '', span_ms, moment) as recent;
  end if;
  jobs := greatest(0, least(jobs, max_starts - coalesce(started, 0)));
end
$$;

-- Checks one waiter that is still held, and stores its progress. The verdict is "watching" if it now watches a live
-- prerequisite. It is "reading" or "locked" if the waiter stays due, because links remain or a row was locked.
-- Otherwise it comes from decide_waiter.
-- The caller has locked the waiter. The functions that it calls skip locked jobs and runs. Index: job_waiter_pk.
-- A function because it names one step of check_waiters, whose lock and planner settings it relies on.
create function workhorse.check_waiter(
  waiter workhorse.job_waiter, deadline timestamptz, moment timestamptz, max_links integer,
  out links integer, out verdict text, out wake_queue text
)
language plpgsql
as $$
declare
  seen record := workhorse.read_links(waiter.job_id, waiter.checked, max_links);
  live_id uuid := seen.live_id;
  watch record;
begin
  links := seen.links;
  if live_id is null and links < max_links then
    live_id := workhorse.reread_failed_links(waiter.job_id);
  end if;

  if deadline <= moment then
    verdict := workhorse.decide_waiter(waiter.job_id, true, moment);
  elsif live_id is not null then
    watch := workhorse.watch_job(live_id);
    verdict := case when watch.watching then 'watching' else 'locked' end;
    wake_queue := watch.wake_queue;
  elsif links = max_links then
    verdict := 'reading';
  else
    verdict := workhorse.decide_waiter(waiter.job_id, false, moment);
  end if;

  update workhorse.job_waiter
  set checked = seen.checked,
      released = verdict = 'released',
      watched_id = case when verdict = 'watching' then live_id end,
      check_at = case when verdict = 'watching' then deadline when verdict in ('reading', 'locked') then moment end
  where job_id = waiter.job_id;
end
$$;

-- Checks the prerequisites of one blocked dependent, which is a job that waits for other jobs, and stores the progress
-- in its job_waiter row. Returns a verdict:
-- - watching: a prerequisite is unfinished, and the dependent will be checked again when that job ends;
-- - reading: max_links prerequisites were read and more may remain, so the dependent stays due for a check;
-- - locked: the check must wait for a locked job, or for an earlier dependent with the same concurrency key. A row in
--   link_notice triggers the next check;
-- - released, failed or cancelled: the wait is over, and decide_waiter has let the dependent run or has ended it.
-- The caller has locked the job_waiter row. The functions called here skip locked rows of job and job_run. Index:
-- job_waiter_pk.
-- This is a stored function because it gives a name to one step of check_waiters. It relies on the lock and the planner
-- settings of that caller.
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
  own_order_key bigint := (
    select workhorse.order_key(queue, concurrency_key) from workhorse.job where id = waiter.job_id
  );
  watched_job uuid := waiter.job_id;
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
    watched_job := live_id;
  elsif links = max_links then
    verdict := 'reading';
  else
    watched_job := coalesce(workhorse.earlier_waiter(waiter.job_id, own_order_key), waiter.job_id);
    verdict := case
      when watched_job = waiter.job_id then workhorse.decide_waiter(waiter.job_id, false, moment)
      else 'locked'
    end;
  end if;
  if verdict = 'locked' then
    insert into workhorse.link_notice (job_id, locked) values (watched_job, true) on conflict do nothing;
  end if;

  update workhorse.job_waiter
  set checked = seen.checked,
      released = verdict = 'released',
      watched_id = case when verdict in ('watching', 'locked') then watched_job end,
      blocked = verdict = 'locked' and watched_job is distinct from live_id,
      order_key = case when verdict in ('watching', 'locked', 'reading') then own_order_key end,
      check_at = case
        when verdict = 'reading' then moment
        when verdict in ('watching', 'locked') and deadline > moment then deadline
      end
  where job_id = waiter.job_id;
end
$$;

-- Checks up to max_waiters waiters that are due, within a budget of max_links links, and returns a verdict for each. A
-- waiter is a dependent job or a group's callback. Only this function releases one.
-- Waits for the schema's advisory lock on links, so no notice is taken while a waiter starts to watch its job. Then
-- locks the waiters, and skips locked ones. Indexes: job_waiter_check_idx, job_pk, job_run_pk.
-- A function because each step must see the writes of the last, and one call cannot leave the lock with a frozen node.
create function workhorse.check_waiters(max_waiters integer, max_links integer)
returns table (id uuid, queue text, type text, verdict text, wake_queue text)
language plpgsql
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  moment timestamptz;
  waiter workhorse.job_waiter;
  deadline timestamptz;
  links integer;
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse links of ${schema}', 0));
  moment := workhorse.clock();
  perform workhorse.take_link_notices(moment, max_links);
  for waiter in
    select * from workhorse.job_waiter where check_at <= moment
    order by check_at, job_id limit max_waiters for update skip locked
  loop
    id := waiter.job_id;
    verdict := 'finished';
    wake_queue := null;
    links := 0;
    select job.queue, job.type, cast(job.options ->> 'deadline' as timestamptz) into queue, type, deadline
    from workhorse.job
    where job.id = waiter.job_id;
    if not found then
      links := workhorse.remove_waiter(waiter.job_id, moment, max_links);
    elsif (select after_id = job_id from workhorse.job_run where job_id = waiter.job_id) then
      select * into links, verdict, wake_queue from workhorse.check_waiter(waiter, deadline, moment, max_links);
    else
      update workhorse.job_waiter set watched_id = null, check_at = null where job_id = waiter.job_id;
    end if;
    return next;
    max_links := max_links - links;
    exit when max_links = 0;
  end loop;
end
$$;

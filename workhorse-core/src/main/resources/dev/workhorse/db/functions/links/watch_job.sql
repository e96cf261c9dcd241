-- Sets job_run.watched on an unfinished prerequisite, so that the trigger notice_end reports when the job ends. The
-- result watching is false if the row is locked, is gone or has just changed. If the job is ready, wake_queue names its
-- queue. The caller must wake that queue's workers, because a claim may have skipped the row while this function had it
-- locked.
-- Locks the job_run row unless it is already watched, and never waits. Index: job_run_pk.
-- This is a stored function because it gives a name to one step of check_waiters. It relies on the lock and the planner
-- settings of that caller.
create function workhorse.watch_job(of_job uuid, out watching boolean, out wake_queue text)
language plpgsql
as $$
begin
  watching := exists (select from workhorse.job_run where job_id = of_job and watched);
  if not watching then
    update workhorse.job_run
    set watched = true
    where ctid = (select ctid from workhorse.job_run where job_id = of_job for no key update skip locked)
    returning case when state = 'ready' then queue end into wake_queue;
    watching := found;
  end if;
end
$$;

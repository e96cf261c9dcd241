-- Marks a live job as watched, so that notice_end reports when it ends. watching is false if its run is locked, gone
-- or has just changed. wake_queue names the queue of a ready job, whose workers need a wake-up because a claim may have
-- skipped the locked run.
-- Locks the run unless it is already watched, and never waits. Index: job_run_pk.
-- A function because it names one step of check_waiters, whose lock and planner settings it relies on.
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

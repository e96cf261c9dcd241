-- Asks for a notice when a job ends. A claim may skip the row while it is locked, so its queue needs a wake-up.
create function workhorse.watch_job(of_job uuid, out watching boolean, out wake_queue text)
language plpgsql
as $$
begin
  watching := exists (select from workhorse.job_run where job_id = of_job and watched);
  if not watching then
    update workhorse.job_run
    set watched = true
    where job_id = (select job_id from workhorse.job_run where job_id = of_job for no key update skip locked)
    returning case when state = 'ready' then queue end into wake_queue;
    watching := found;
  end if;
end
$$;

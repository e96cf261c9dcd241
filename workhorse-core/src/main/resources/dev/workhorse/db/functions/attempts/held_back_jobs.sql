-- Lists the jobs that must not start before a lingering handler of their key or their schedule has returned.
create function workhorse.held_back_jobs() returns uuid[]
language plpgsql stable
as $$
begin
  return array(
    select held.id
    from workhorse.live_lingering_handler as handler
    cross join lateral (
      select job.id from workhorse.job where job.key_hash = handler.key_hash and job.key_exclusive
      union all
      select unnest(array[handler.job_id, recurring_job.last_job_id])
      from workhorse.recurring_job
      where recurring_job.name = handler.schedule and not recurring_job.overlap
      union all
      select handler.job_id
      where handler.schedule is not null
        and (select true from workhorse.recurring_job where recurring_job.name = handler.schedule) is null
      offset 0
    ) as held
    where held.id is not null
  );
end
$$;

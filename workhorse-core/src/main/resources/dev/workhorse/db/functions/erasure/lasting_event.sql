-- Returns the event that a job was made for, if the clean-up may keep that event for longer than the job: because a job
-- type awaits it, or because the job that emitted it may repeat it. Otherwise returns null.
-- Locks nothing. Indexes: job_pk, event_pk, awaited_event_pk.
-- This is a stored function because with_relatives and pass_on_origins share it. It relies on their planner settings.
create function workhorse.lasting_event(of_job uuid) returns uuid
language plpgsql stable strict
as $$
begin
  return (
    select event.id
    from workhorse.event
    where event.id = (select cast(job.event ->> 'id' as uuid) from workhorse.job where job.id = of_job)
      and (
        num_nulls(event.key_hash, event.emitted_by) = 0
        or (select true from workhorse.awaited_event where awaited_event.event = event.name limit 1)
      )
  );
end
$$;

-- Trigger function that keeps erasure of personal data complete when an event is deleted. Erasing a job (blanking its
-- data) must also erase the jobs that were created for the events it emitted, and the deleted event was the only
-- indexed path to them. So the function records in job_origin that those jobs descend from the emitting job.
-- Locks the rows of job_origin whose heir_id is the event. Indexes: those of pass_on_origins.
-- This is a stored function because as a trigger it covers every statement that removes an event.
create function workhorse.notice_event_removal() returns trigger
language plpgsql
set enable_seqscan = off
as $$
begin
  if (
    select true
    from (select old.id) as given
    cross join lateral (
      \ir ../../../internal/removal/jobs-of-event.part.sql
      union all
      select heir_id from workhorse.job_origin where origin_id = given.id
    ) as heir
    limit 1
  ) then
    insert into workhorse.job_origin (origin_id, marks, heir_id) values (old.emitted_by, '{}', old.id)
    on conflict do nothing;
    perform workhorse.pass_on_origins(array[old.id]);
  end if;
  delete from workhorse.job_origin where heir_id = old.id;
  return null;
end
$$;

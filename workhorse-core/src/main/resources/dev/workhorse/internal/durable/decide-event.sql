-- Resolves a handler's wait for an event or signal, if the attempt still has its lease. The wait receives the first
-- matching event that was emitted after the job was accepted and before the timeout, and that no other wait of the job
-- has received. Without such an event, the wait times out if its time is over, and otherwise stays open. The result is
-- stored in job_wait and never changes. :may_time_out is false for a question that may still get an answer.
-- A signal that a person entered (event.discardable) must be validated first. It is returned with unchecked = true and
-- not stored, until the caller passes its id as :checked_id.
-- Also records that the job's type awaits this event, unless that was recorded in the last 30 days. The clean-up then
-- keeps such events for the jobs of this type that have not reached their wait yet.
-- Locks: the job_run row, as may_write_step does, and the wait.
-- Indexes: job_run_pk, job_pk, job_wait_pk, event_pk, event_name_idx, event_payload_idx, awaited_event_pk.
with held as materialized (
  select cast(:job_id as uuid) as job_id
  where workhorse.may_write_step(:job_id, :fence)
),
moment as materialized (
  select workhorse.clock() as at
),
known as materialized (
  select job_wait.until
  from workhorse.job_wait
  where job_wait.job_id = :job_id
    and job_wait.name = :name
),
found as materialized (
  select
    event.id, event.payload,
    event.discardable is true and event.id is distinct from cast(:checked_id as uuid) as unchecked
  from workhorse.event
  where event.id = (
      select workhorse.first_event(job.id, :event, cast(:filter as jsonb), job.created_at)
      from workhorse.job
      where job.id = :job_id
    )
    and event.emitted_at <= coalesce((select known.until from known), event.emitted_at)
),
recorded as (
  insert into workhorse.awaited_event (awaited_at, job_id, event, type)
  select moment.at, job.id, :event, job.type
  from held
  cross join moment
  cross join lateral (select job.id, job.type from workhorse.job where job.id = :job_id limit 1) as job
  where not starts_with(:event, 'workhorse.signal/')
    and (
      select true
      from workhorse.awaited_event as earlier
      where earlier.event = :event and earlier.type = job.type and earlier.awaited_at > moment.at - interval '30 days'
      order by earlier.event, earlier.type, earlier.job_id
      limit 1
    ) is null
),
decided as (
  insert into workhorse.job_wait (
    job_id, name, kind, seq, fence, since, event, filter, emitted_from, ended_at, event_id, value
  )
  select
    held.job_id, :name, 'event', :seq, :fence, moment.at, :event, cast(:filter as jsonb), job.created_at, moment.at,
    found.id, found.payload
  from held
  join workhorse.job on job.id = held.job_id
  cross join moment
  left join found on true
  where coalesce(not found.unchecked, exists (select from known where known.until <= moment.at and :may_time_out))
  on conflict (job_id, name) do update
  set ended_at = excluded.ended_at,
      event_id = excluded.event_id,
      value = excluded.value,
      answer_schema = null
  where job_wait.ended_at is null
  returning job_id
)
select
  (select count(*) from held) as held,
  exists (select from decided) as decided,
  exists (select from found where found.unchecked) as unchecked,
  (select found.id from found) as event_id,
  (select cast(found.payload as text) from found) as value

-- Stores a signal for a job and requests a wake-up for that job. Stores nothing if a signal with the same key exists,
-- if the job has ended or does not exist, if the job already has :max_signals signals besides its answers, or if the
-- name is that of a question. Returns one row from which the caller can tell these cases apart. If none applies and
-- sent is false, another transaction has just inserted the same key.
-- A :keyless signal has the hash of its job and name as :key_hash. Releases up to 0.12.0 stored none for it.
-- Locks: no existing row. Waits up to :max_wait for an open transaction that uses the same key.
-- Indexes: event_key_hash_uq, event_name_idx, event_job_idx, job_pk, job_run_pk, job_wait_pk.
with found as materialized (
  select
    case when cast(:max_wait as text) is not null then set_config('lock_timeout', :max_wait, true) end as max_wait,
    (select job.created_at from workhorse.job where job.id = :job_id) as accepted_at,
    (select true from workhorse.job_run where job_run.job_id = :job_id) is not null as live,
    (select cast(event.payload as text) from workhorse.event where event.key_hash = :key_hash) as earlier_payload,
    (select event.name = 'workhorse.signal/erased' from workhorse.event where event.key_hash = :key_hash) as erased,
    :keyless and (
      select true
      from workhorse.event
      where event.name = :event and coalesce(event.key_hash, :key_hash) = :key_hash
      limit 1
    ) is not null as already_sent,
    (
      select true
      from workhorse.job_wait
      where job_wait.job_id = :job_id
        and job_wait.question_id is not null
        and (job_wait.event = :event or (job_wait.name = :name and job_wait.ended_at is null))
      limit 1
    ) is not null as asked,
    (select count(*) from workhorse.event where event.job_id = :job_id and event.audit ->> 'step' is null) as signals
),
sent as (
  insert into workhorse.event (
    id, name, payload, emitted_at, dispatched_at, key_hash, key_preview, key_length, job_id, audit, discardable
  )
  select
    :id, :event, cast(:payload as jsonb), greatest(workhorse.clock(), found.accepted_at), 'infinity', :key_hash,
    :key_preview, :key_length, :job_id, cast(:details as jsonb), :discardable
  from found
  where found.live
    and found.earlier_payload is null
    and not found.already_sent
    and not found.asked
    and found.signals < :max_signals
  on conflict (key_hash) where key_hash is not null do nothing
  returning job_id
),
wake_up as (
  insert into workhorse.follow_up (job_id, kind)
  select sent.job_id, 'wake' from sent
)
select
  exists (select from sent) as sent, accepted_at is not null as known, live, earlier_payload, erased, already_sent,
  asked, signals
from found

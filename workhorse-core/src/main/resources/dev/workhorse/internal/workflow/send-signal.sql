-- Stores a signal for a job and requests a wake-up for that job. Stores nothing if a signal with the same key exists,
-- if the job has ended or does not exist, or if the job already has :max_signals signals. Returns one row from which
-- the caller can tell these cases apart. If none applies and sent is false, another transaction has just inserted the
-- same key.
-- Locks: no existing row. Waits up to :max_wait for an open transaction that uses the same key.
-- Indexes: event_key_hash_uq, event_job_idx, job_pk, job_run_pk.
with found as materialized (
  select
    case when cast(:max_wait as text) is not null then set_config('lock_timeout', :max_wait, true) end as max_wait,
    (select job.created_at from workhorse.job where job.id = :job_id) as accepted_at,
    (select true from workhorse.job_run where job_run.job_id = :job_id) is not null as live,
    (select cast(event.payload as text) from workhorse.event where event.key_hash = :key_hash) as earlier_payload,
    (select event.name = 'workhorse.signal/erased' from workhorse.event where event.key_hash = :key_hash) as erased,
    (select count(*) from workhorse.event where event.job_id = :job_id) as signals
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
    and found.signals < :max_signals
  on conflict (key_hash) where key_hash is not null do nothing
  returning job_id
),
wake_up as (
  insert into workhorse.follow_up (job_id, kind)
  select sent.job_id, 'wake' from sent
)
select exists (select from sent) as sent, accepted_at is not null as known, live, earlier_payload, erased, signals
from found

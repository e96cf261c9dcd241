-- Discards the signal that has just ended a wait, if it is discardable and the attempt has its live fence. The signal
-- stays for the timeline, without its key and under a name that no wait matches. The wait keeps its timeout; one that
-- never suspended has none yet and is removed. Locks the signal and the wait.
-- Indexes: job_run_pk, event_pk, job_wait_pk.
with held as materialized (
  select cast(:job_id as uuid) as job_id
  where workhorse.may_write_step(:job_id, :fence)
),
discarded as (
  update workhorse.event
  set name = 'workhorse.signal/discarded/' || workhorse.signal_name(event.name),
      key_hash = null,
      key_preview = null,
      key_length = null
  where event.id = :event_id
    and event.discardable
    and exists (select from held)
  returning event.job_id
),
reopened as (
  update workhorse.job_wait
  set ended_at = null, event_id = null, value = null
  where job_wait.job_id = (select discarded.job_id from discarded)
    and job_wait.name = :name
    and job_wait.until is not null
),
removed as (
  delete from workhorse.job_wait
  where job_wait.job_id = (select discarded.job_id from discarded)
    and job_wait.name = :name
    and job_wait.until is null
),
noted as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select discarded.job_id, workhorse.clock(), 'signal-discarded', jsonb_build_object('reason', cast(:reason as text))
  from discarded
)
select (select count(*) from held) as held, exists (select from discarded) as discarded

-- Discards a signal that a person has typed and the handler cannot use, if the attempt still has its lease. The signal
-- stays for the timeline, without its key and under a name that no wait matches. :message may quote the
-- signal, so it is kept apart from :reason, which is never masked.
-- Locks: the run, as may_write_step does, and the signal.
-- Indexes: job_run_pk, event_pk.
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
    and exists (select from held)
  returning event.id, event.job_id
),
noted as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select
    discarded.job_id, workhorse.clock(), 'signal-discarded',
    jsonb_build_object('reason', cast(:reason as text), 'signal', discarded.id, 'refusal', cast(:message as text))
  from discarded
)
select count(*) from held

-- Discards a signal (an event sent to one job) that a person entered and that the handler cannot read, if the attempt
-- still has its lease. The signal's row stays for the job's timeline, but loses its key and gets a name that no wait
-- matches. :message may quote the signal's content, so it is stored apart from :reason, which is always shown to
-- operators without masking of sensitive data.
-- Locks: the job_run row, as may_write_step does, and the signal.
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

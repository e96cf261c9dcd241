-- Stores the answer to an open question as a signal, and requests a wake-up for its job. Returns whether it did. The
-- member "step" of the signal's audit marks it as an answer, and is shown in place of its internal name.
-- An answer that was in time must reach the handler even if it commits after the timeout. So the time is read under the
-- question's advisory lock, which the handler needs exclusively to time the question out.
-- Locks: that advisory lock, shared. It only tries, because a handler that has the lock keeps it until its transaction
-- ends, and the answer is late anyway. Waits up to :max_wait for an open transaction that answers the same question.
-- Indexes: job_wait_question_uq, event_name_idx, job_run_pk, job_wait_pk, event_key_hash_uq.
with locked as materialized (
  select
    case when cast(:max_wait as text) is not null then set_config('lock_timeout', :max_wait, true) end as max_wait,
    pg_try_advisory_xact_lock_shared(hashtextextended(cast(cast(:question_id as uuid) as text), 0)) as held
),
moment as materialized (
  select workhorse.clock() as at from locked where locked.held
),
stored as (
  insert into workhorse.event (
    id, name, payload, emitted_at, dispatched_at, key_hash, key_preview, key_length, job_id, audit, discardable
  )
  select
    :id, job_wait.event, cast(:payload as jsonb), greatest(moment.at, job_wait.emitted_from), 'infinity', :key_hash,
    '', 0, job_wait.job_id, cast(:details as jsonb) || jsonb_build_object('step', job_wait.name), true
  from moment
  join workhorse.job_wait on job_wait.question_id = :question_id
  where moment.at < job_wait.until
    and 'open' =
      \ir question-state.part.sql
  on conflict (key_hash) where key_hash is not null do nothing
  returning job_id
),
wake_up as (
  insert into workhorse.follow_up (job_id, kind)
  select stored.job_id, 'wake' from stored
)
select exists (select from stored) as stored

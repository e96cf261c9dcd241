-- Suspends attempts whose handlers have to wait for a sleep, a child or an event, and stores those waits in job_wait. A
-- wait that an earlier suspension stored keeps its original timeout. For a child or an event, a wake-up is requested at
-- once, because the child may have ended or the event arrived in the meantime.
-- Returns the attempts that were suspended. That excludes attempts that have lost their lease or have a cancellation
-- request.
-- Locks: the job_run rows, in the order of their ids; skips locked ones.
-- Indexes: job_run_pk, job_pk, job_wait_pk.
with moment as materialized (
  select workhorse.clock() as at
),
held as materialized (
  select
    run.row_id, run.attempt, given.wait,
    coalesce(
      cast(given.wait ->> 'until' as timestamptz),
      moment.at + make_interval(secs => cast(given.wait ->> 'delayMs' as bigint) / 1000.0)
    ) as until
  from (
    select row.job_id, row.fence, cast(row.wait as jsonb) as wait
    from unnest(
      cast(:job_ids as uuid[]), cast(:fences as bigint[]), cast(:waits as text[])
    ) as row (job_id, fence, wait)
    order by row.job_id
  ) as given
  cross join moment
  cross join lateral (
    select job_run.ctid as row_id, job_run.attempt
    \ir ../leased-run.part.sql
      and job_run.cancel_request is null
    for no key update skip locked
  ) as run
),
putting_back as (
  select
    held.*, 'suspended' as reason,
    least(
      coalesce(held.until, moment.at + interval '365 days'), cast(held.wait ->> 'deadline' as timestamptz),
      moment.at + make_interval(secs => cast(held.wait ->> 'recheckMs' as bigint) / 1000.0)
    ) as run_at
  from held
  cross join moment
),
suspended as (
  \ir ../../state/put-back.part.sql,
      crashes = 0
  from putting_back
  where job_run.ctid = putting_back.row_id
  returning job_run.job_id, job_run.fence, putting_back.wait, putting_back.until
),
wait as (
  insert into workhorse.job_wait (
    job_id, name, kind, seq, fence, since, until, child_id, event, filter, emitted_from, answer_schema, question_id,
    question, after_rollback
  )
  select
    suspended.job_id, step.name, suspended.wait ->> 'kind', step.seq, suspended.fence, moment.at, suspended.until,
    step.child, suspended.wait ->> 'event', suspended.wait -> 'filter',
    case
      when suspended.wait ->> 'kind' = 'event'
      then (select job.created_at from workhorse.job where job.id = suspended.job_id)
    end,
    suspended.wait ->> 'answerSchema', cast(suspended.wait ->> 'questionId' as uuid), suspended.wait -> 'question',
    cast(suspended.wait ->> 'afterRollback' as boolean)
  from suspended
  cross join moment
  cross join lateral jsonb_to_recordset(suspended.wait -> 'steps') as step (name text, seq integer, child uuid)
  on conflict (job_id, name) do update
  set fence = excluded.fence,
      child_id = excluded.child_id,
      event = excluded.event,
      filter = excluded.filter,
      answer_schema = excluded.answer_schema,
      after_rollback = excluded.after_rollback
),
follow_up as (
  insert into workhorse.follow_up (job_id, kind)
  select suspended.job_id, 'wake'
  from suspended
  where suspended.wait ->> 'kind' <> 'sleep'
)
select job_id, fence, 'suspended' as ending, false as followed, false as watched from suspended

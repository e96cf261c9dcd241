-- Gives jobs a new due time on behalf of an operator, and records that in their history. A job with a concurrency key
-- gets its offset in microseconds added, so that jobs rescheduled to the same time keep their order.
-- job.due_at changes only if the job has not had an attempt yet. Otherwise it stays, so that retrying the job as a dead
-- letter restores its original position in the queue.
-- Locks: the caller has locked the jobs and their job_run rows.
-- Indexes: job_pk, job_run_pk.
with rescheduling as (
  select
    run.row_id,
    cast(:run_at as timestamptz)
      + case when run.concurrency_key is null then 0 else given.offset_us end * interval '1 microsecond'
      as run_at,
    -- With -infinity as the current time, the job becomes scheduled even for a past time. The poll loop then makes it
    -- ready and wakes its queue.
    timestamptz '-infinity' as at
  from unnest(cast(:ids as uuid[]), cast(:offsets_us as bigint[])) as given (id, offset_us)
  cross join lateral (
    select ctid as row_id, concurrency_key from workhorse.job_run where job_id = given.id offset 0
  ) as run
),
moved as (
  \ir ../../state/reschedule.part.sql
  from rescheduling
  where job_run.ctid = rescheduling.row_id
  returning job_run.job_id, job_run.run_at, job_run.attempt
),
due as (
  update workhorse.job
  set due_at = moved.run_at
  from moved
  where job.ctid = (select found.ctid from workhorse.job as found where found.id = moved.job_id)
    and moved.attempt = 0
    and (select true from workhorse.postponement(moved.job_id)) is null
)
insert into workhorse.job_event (job_id, at, kind, details)
select
  moved.job_id, workhorse.clock(), 'rescheduled', cast(:details as jsonb) || jsonb_build_object('dueAt', moved.run_at)
from moved

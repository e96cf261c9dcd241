-- Tries to lock the rows in other tables that must be changed to erase the personal data of the given jobs. Returns the
-- first row that another transaction has locked, or no row if all are locked now. event_id is set if that row is an
-- event or a signal, and wait_name if it is a row of job_wait, which records what a job waits for.
-- If both are null, the job_run row is locked. That can happen although the caller has locked the job, because only
-- "for update" conflicts with the key share lock of a handler that is storing a checkpoint.
-- Locks: each job's job_run row for update, its waits and its signals, and the given events. Never waits.
-- Indexes: job_pk, job_run_pk, job_wait_pk, event_pk, event_job_idx.
select given.id as job_id, busy.event_id, busy.wait_name
from unnest(cast(:ids as uuid[])) as given (id)
cross join lateral (
  select cast(null as uuid) as event_id, cast(null as text) as wait_name
  from (select from workhorse.job_run where job_id = given.id offset 0) as run
  where (select true from workhorse.job_run where job_id = given.id for update skip locked) is null
  union all
  select null, wait.name
  from (select name from workhorse.job_wait where job_id = given.id offset 0) as wait
  where (select true from workhorse.job_wait where job_id = given.id and name = wait.name for update skip locked)
    is null
  union all
  select own.id, null
  from (
    \ir signals-and-events.part.sql
  ) as own
  where (select true from workhorse.event where event.id = own.id for update skip locked) is null
    and (select true from workhorse.event where event.id = own.id)
  offset 0
) as busy
limit 1

-- Enqueues one job that has no key and waits for one other job, its prerequisite. This is the fast path of
-- accept-job.sql followed by hold-waiters.sql. If the prerequisite does not exist, it writes nothing and returns no
-- row, so the caller needs no savepoint.
-- A prerequisite that this transaction has written, as in a chain, cannot end elsewhere before the commit. So the job
-- watches it at once, as check_waiter would make it do. Returns whether the job is due for a check instead.
-- Locks: the prerequisite's job row for key share, so that it cannot be deleted. Its row in job_run is changed only if
-- this transaction has the lock already.
-- Indexes: job_pk, job_run_pk.
with
\ir new-job.part.sql,
accepted as (
  \ir ../state/insert-job.part.sql
  where (select true from workhorse.job where job.id = :prerequisite_id for key share)
  returning id, queue, type, priority, concurrency_key, created_at as at, options -> 'deadline' as deadline
),
new_run as (
  -- As after block.part.sql, the job waits for itself. It has no concurrency key in job_run, so it delays no other job.
  select id, queue, type, priority, at, cast(:delay_ms as bigint) as delay_ms, id as after_id from accepted
),
run as (
  \ir ../state/insert-run.part.sql
),
own_prerequisite as materialized (
  select job_run.ctid as row_id, job_run.job_id
  from workhorse.job_run
  where job_run.job_id = :prerequisite_id
    and job_run.xmin = cast(pg_current_xact_id() as xid)
    and (select accepted.deadline is null from accepted)
),
watched as (
  update workhorse.job_run
  set watched = true
  where job_run.ctid = (select own_prerequisite.row_id from own_prerequisite) and not job_run.watched
),
link as (
  insert into workhorse.job_link (waiter_id, place, job_id, kind, own)
  select accepted.id, 1, :prerequisite_id, :kind, false
  from accepted
)
insert into workhorse.job_waiter (job_id, watched_id, check_at, order_key)
select
  accepted.id, own_prerequisite.job_id, case when own_prerequisite.job_id is null then accepted.at end,
  workhorse.order_key(accepted.queue, accepted.concurrency_key)
from accepted
left join own_prerequisite on true
returning check_at is not null as needs_check

-- A safety net for dependent jobs, in case the trigger notice_end did not report that a prerequisite has ended. The
-- trigger does not fire under session_replication_role = replica. The statement checks the next :max_rows prerequisites
-- that dependents are waiting for. An unfinished prerequisite should have a job_run row with the flag watched. For each
-- that has none, it inserts a row into link_notice, which causes a check of its dependents. A duplicate notice is
-- harmless. Returns the next cursor, or no row after the last page.
-- Locks no existing row. Indexes: job_waiter_watched_idx, job_run_pk.
with recursive seen (job_id, step) as (
  select cast(:after as uuid), 0
  union all
  select next.watched_id, seen.step + 1
  from seen
  cross join lateral (
    select job_waiter.watched_id
    from workhorse.job_waiter
    where job_waiter.watched_id > seen.job_id
    order by job_waiter.watched_id
    limit 1
  ) as next
  where seen.step < :max_rows
),
noticed as (
  insert into workhorse.link_notice (job_id)
  select seen.job_id
  from seen
  where seen.step > 0
    and (select job_run.watched from workhorse.job_run where job_run.job_id = seen.job_id) is not true
)
select job_id from seen where step = :max_rows

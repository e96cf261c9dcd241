-- Terminates the database sessions in which the given attempts, which have ended, still have an open transaction.
-- Returns one row per session, which tells whether this role was allowed to terminate it.
-- Locks: none.
-- Reads pg_locks.
select workhorse.end_transactions(array(
  select workhorse.attempt_mark(given.job_id, given.fence)
  from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
)) as ended

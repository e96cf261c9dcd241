-- Terminates the sessions in which attempts that are over still have an open transaction. Returns one row for each
-- session, which tells whether this role was allowed to terminate it.
-- Locks: none.
-- Reads pg_locks.
select workhorse.end_transactions(array(
  select workhorse.attempt_mark(given.job_id, given.fence)
  from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
)) as ended

-- Terminates the database sessions in which a handler of the given job has an open transaction. Returns one row per
-- session, which tells whether this role was allowed to terminate it.
-- Locks: none.
-- Indexes: job_run_pk, lingering_handler_pk. Reads pg_locks.
select workhorse.end_transactions(array(
  select workhorse.attempt_mark(job_id, fence) from workhorse.job_run where job_id = :id and worker is not null
  union all
  select workhorse.attempt_mark(job_id, fence) from workhorse.lingering_handler where job_id = :id
)) as ended

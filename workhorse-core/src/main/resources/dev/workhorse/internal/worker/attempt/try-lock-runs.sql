-- Tries to lock the runs of attempts. Returns the attempts for which it could not, whether each has lost its lease, and
-- with :overdue, whether another session waits for the current transaction.
-- Locks: the runs; skips locked ones.
-- Index: job_run_pk.
select
  given.job_id, given.fence,
  (
    select true
    \ir ../leased-run.part.sql
  ) is null as lost,
  :overdue and exists (
    select from pg_locks where not pg_locks.granted and pg_backend_pid() = any (pg_blocking_pids(pg_locks.pid))
  ) as blocking
from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
where (
  select true
  \ir ../leased-run.part.sql
  for update skip locked
) is null

-- Locks the job_run row of an attempt for key share, so that the attempt cannot end while the statement stores a step.
-- If another transaction has locked the row, the part skips it and never waits. That other transaction may be the
-- handler's own, or may be waiting for the handler's, and PostgreSQL could not detect such a deadlock.
-- Defines held (job_id), which has a row if the lock was taken, and answer (stored, has_lease), the result row for the
-- statement that includes this part.
given as (
  select cast(:job_id as uuid) as job_id, cast(:fence as bigint) as fence
),
held as materialized (
  select given.job_id
  from given
  where (
    select true
    \ir ../worker/leased-run.part.sql
    for key share skip locked
  )
),
answer as (
  select
    exists (select from held) as stored,
    (
      select true
      \ir ../worker/leased-run.part.sql
    ) is not null as has_lease
  from given
),

-- Locks the run of an attempt for key share, unless another transaction has locked it. It never waits: the holder may
-- be the handler's transaction, or wait for it, and PostgreSQL would not see the deadlock.
-- Defines held (job_id), which has a row if the run is now locked, and answer (stored, has_lease).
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

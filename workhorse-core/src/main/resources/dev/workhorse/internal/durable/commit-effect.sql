-- Stores the value of an effect while its handler's transaction is open in another session. It never waits for the run:
-- the holder may be that transaction, or wait for it, and PostgreSQL would not see the deadlock. Returns whether the
-- value is stored, and whether the attempt still has its lease.
-- Locks: the run, for key share; skips it if it is locked.
-- Indexes: job_run_pk, checkpoint_pk.
with given as (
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
stored as (
  \ir insert-checkpoint.part.sql
)
select
  exists (select from held) as stored,
  (
    select true
    \ir ../worker/leased-run.part.sql
  ) is not null as has_lease
from given

-- Tries to lock the job_run rows of the given attempts, without waiting. Returns the attempts whose row it could not
-- lock. lost is true if the attempt has lost its lease, and false if another transaction has locked the row.
-- Locks: the job_run rows; skips locked ones.
-- Index: job_run_pk.
select
  given.job_id, given.fence,
  (
    select true
    \ir ../leased-run.part.sql
  ) is null as lost
from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
where (
  select true
  \ir ../leased-run.part.sql
  for update skip locked
) is null

-- Tries to lock the runs of attempts. Returns the attempts for which it could not, and whether each has lost its lease.
-- Locks: the runs; skips locked ones.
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

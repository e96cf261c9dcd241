-- Asks the nodes of the given attempts to roll their handlers back, and returns the attempts that were asked. The
-- request is an advisory lock, because the job's rows may be locked, and nodes must see it before the commit. Its id is
-- the attempt's mark for the negated fence. With :interrupts it is the mark for the fence 0, which concerns only a
-- handler that may have locked a job. Only one transaction at a time can hold each.
-- Locks: at most 1,000 advisory locks, because PostgreSQL's lock table is small. The job_run rows for key share, so
-- that the nodes cannot put the jobs back before the caller has acted on them. Never waits.
-- Index: job_run_pk.
select
  given.job_id, given.fence,
  (
    select true
    \ir ../../worker/leased-run.part.sql
    for key share skip locked
  ) as locked
from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
where pg_try_advisory_xact_lock(
  workhorse.attempt_mark(given.job_id, case when :interrupts then 0 else -given.fence end)
)
limit 1000

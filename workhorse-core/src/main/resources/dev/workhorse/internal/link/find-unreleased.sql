-- Returns those of the given jobs that are dependents or callbacks and were never released by their prerequisites.
-- Locks: none.
-- Index: job_waiter_pk.
select job_id
from workhorse.job_waiter
where job_id = any (cast(:ids as uuid[]))
  and not released

-- Finds those of the given jobs that are waiters and ended before their links released them.
-- Locks: none.
-- Index: job_waiter_pk.
select job_id
from workhorse.job_waiter
where job_id = any (cast(:ids as uuid[]))
  and not released

-- Finds the waiters among jobs that ended before their links released them. Locks nothing. Index: job_waiter_pk.
select job_id
from workhorse.job_waiter
where job_id = any (cast(:ids as uuid[]))
  and not released

-- Marks dead letters as dismissed, and records the actor and the reason.
-- Locks: their job_outcome rows. The caller has locked the jobs.
-- Indexes: job_outcome_pk, job_pk.
with dismissed as (
  update workhorse.job_outcome
  set dismissed = true
  where job_outcome.job_id = any (cast(:ids as uuid[]))
    and concat(job_outcome.state) = 'failed'
    and not job_outcome.dismissed
  returning job_outcome.job_id
),
handled as (
  select dismissed.job_id as id from dismissed
),
\ir touch-jobs.part.sql
insert into workhorse.job_event (job_id, at, kind, details)
select dismissed.job_id, workhorse.clock(), 'dismissed', cast(:details as jsonb)
from dismissed

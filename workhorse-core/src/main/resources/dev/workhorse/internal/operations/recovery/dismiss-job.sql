-- Marks a dead letter as dismissed, and records the actor and the reason.
-- Locks: its outcome. The caller has locked the job.
-- Index: job_outcome_pk.
with dismissed as (
  update workhorse.job_outcome
  set dismissed = true
  where job_outcome.job_id = :id
    and concat(job_outcome.state) = 'failed'
    and not job_outcome.dismissed
  returning job_outcome.job_id
)
insert into workhorse.job_event (job_id, at, kind, details)
select dismissed.job_id, workhorse.clock(), 'dismissed', cast(:details as jsonb)
from dismissed

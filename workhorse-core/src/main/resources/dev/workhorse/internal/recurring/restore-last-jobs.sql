-- Gives recurring jobs that were removed earlier their last jobs back, so that their runs do not overlap. This is a
-- statement of its own, because the snapshot of store-recurring-jobs.sql misses a removal that it has waited for.
-- Locks: the caller has locked the recurring jobs.
-- Indexes: removed_recurring_job_pk, job_pk, recurring_job_pk.
update workhorse.recurring_job
set last_job_id = last_job.id,
    last_at = last_job.planned
from unnest(cast(:name as text[])) as given (name)
cross join lateral (
  select job.id, cast(job.occurrence ->> 'planned' as timestamptz) as planned
  from workhorse.job
  where job.id = (
    select removed.last_job_id from workhorse.removed_recurring_job as removed where removed.name = given.name
  )
  limit 1
) as last_job
where recurring_job.name = given.name
  and recurring_job.name = any (cast(:name as text[]))
  and recurring_job.last_job_id is null

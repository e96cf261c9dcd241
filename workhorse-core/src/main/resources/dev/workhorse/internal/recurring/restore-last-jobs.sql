-- When a recurring job is created again under the name of a deleted one, restores its last_job_id from
-- removed_recurring_job, so that its next run does not overlap with that job. This is not part of
-- store-recurring-jobs.sql, because the snapshot of that statement does not see a deletion that the statement had to
-- wait for.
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

-- Deletes up to :max_rows requests to cancel children whose parent has ended. Returns the parents whose children must
-- now be cancelled: those that were cancelled, superseded or purged, but not those that succeeded or failed.
-- Locks: the requests; skips locked ones.
-- Indexes: follow_up_pk, job_run_pk, job_outcome_pk.
with taken as materialized (
  select follow_up.id
  from workhorse.follow_up
  where follow_up.kind = 'cancel-children'
    and (select true from workhorse.job_run where job_run.job_id = follow_up.job_id) is null
  order by follow_up.id
  limit :max_rows
  for update skip locked
),
removed as (
  delete from workhorse.follow_up
  using taken
  where follow_up.id = taken.id
  returning follow_up.job_id
)
select distinct removed.job_id
from removed
where (
  select job_outcome.state in ('cancelled', 'superseded')
  from workhorse.job_outcome
  where job_outcome.job_id = removed.job_id
) is not false

-- Finds the ended jobs whose children must now be cancelled. Deletes up to :max_rows rows of follow_up (a table of
-- deferred work) of the kind 'cancel-children' whose job has ended, and returns the jobs among them that were
-- cancelled, purged or superseded by a newer request. The children of jobs that succeeded or failed are not cancelled.
-- Locks: the follow_up rows; skips locked ones.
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

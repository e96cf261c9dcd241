-- After child jobs were retried, lets their unfinished parents wait for them again with a full timeout, by deleting the
-- parents' old rows in job_wait. A parent that is scheduled for a retry because a child failed becomes due now.
-- Locks: the parents' job_run rows, then their waits. It skips running and locked parents, whose next attempt finds the
-- child anyway. The caller has locked the ancestors' jobs.
-- Indexes: job_pk, job_run_pk, job_wait_pk, job_event_pk.
with recursive handled (id) as (
  -- Cancelling one of these ancestors must also cancel the retried children, so a cancellation with an older snapshot
  -- has to fail (see touch-jobs.part.sql).
  select (select parent_id from workhorse.job where job.id = given.id and cancel_with_parent)
  from unnest(cast(:ids as uuid[])) as given (id)
  union
  select (select parent_id from workhorse.job where job.id = handled.id and cancel_with_parent)
  from handled
),
\ir touch-jobs.part.sql,
parent as materialized (
  select job_run.job_id, job_run.state
  from workhorse.job_run
  where job_run.job_id = any (array(
      select job.parent_id from workhorse.job where job.id = any (cast(:ids as uuid[]))
    ))
    and job_run.state <> 'running'
  for no key update skip locked
),
restarted as (
  delete from workhorse.job_wait
  where job_wait.ctid = any (array(
    select wait.ctid
    from unnest(cast(:ids as uuid[])) as given (id)
    cross join lateral (select parent_id, child_name from workhorse.job where job.id = given.id limit 1) as child
    cross join lateral (
      select job_wait.ctid
      from workhorse.job_wait
      where job_wait.job_id = child.parent_id
        and job_wait.name = child.child_name
        and job_wait.child_id = given.id
        and job_wait.ended_at is null
        and job_wait.fence <> (select fence from workhorse.job_run where job_id = child.parent_id)
      limit 1
    ) as wait
    where (child.parent_id in (select parent.job_id from parent)) is true
  ))
)
update workhorse.job_run
set run_at = least(job_run.run_at, workhorse.clock())
from parent
where job_run.job_id = parent.job_id
  and job_run.job_id = any (array(select parent.job_id from parent))
  and parent.state = 'scheduled'
  and job_run.attempt > 0
  and workhorse.failed_at_child((
    select job_event.details
    from workhorse.job_event
    where job_event.job_id = parent.job_id
      and job_event.kind = 'attempt-failed'
    order by job_event.id desc
    limit 1
  ))

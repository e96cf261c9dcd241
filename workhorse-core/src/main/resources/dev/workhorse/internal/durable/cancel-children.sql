-- Cancels the children of the given jobs, which were cancelled or superseded (replaced by a newer request). Only
-- children with cancel_with_parent set are cancelled. A running child gets a cancellation request, and any other child
-- ends at once. Returns the children that ended, so that the caller can cancel their children next.
-- Locks: the children's job_run rows, in the order of their ids. Skips rows that are locked or have just changed, and
-- records their parents in follow_up, a table of deferred work, so that those children are tried again later.
-- Indexes: job_child_uq, job_run_pk.
with moment as materialized (
  select workhorse.clock() as at
),
child as materialized (
  select
    job.id, job.parent_id,
    jsonb_build_object(
      'by', 'workhorse', 'reason', 'with its parent ' || job.parent_id, 'interrupt', false
    ) as details
  from workhorse.job
  where job.parent_id = any (:ids)
    and job.cancel_with_parent
    and (select true from workhorse.job_run where job_run.job_id = job.id)
),
held as materialized (
  select child.id, child.details, run.row_id, run.state, run.type
  from (select child.id, child.details from child order by child.id) as child
  cross join lateral (
    select job_run.ctid as row_id, job_run.state, job_run.type
    from workhorse.job_run
    where job_run.job_id = child.id
      and job_run.xmin = (select seen.xmin from workhorse.job_run as seen where seen.job_id = child.id)
    for no key update skip locked
  ) as run
),
ending as (
  select
    held.row_id, 'cancelled' as state, moment.at, held.details as error,
    workhorse.cancelled_until(held.type, moment.at) as keep_until
  from held
  cross join moment
  where held.state <> 'running'
),
\ir ../state/end.part.sql,
asked as (
  update workhorse.job_run
  set cancel_request = held.details
  from held
  where job_run.ctid = held.row_id
    and held.state = 'running'
    and job_run.cancel_request is null
  returning job_run.job_id, job_run.cancel_request
),
event as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select asked.job_id, moment.at, 'cancel-requested', asked.cancel_request
  from asked
  cross join moment
),
later as (
  insert into workhorse.follow_up (job_id, kind)
  select asked.job_id, 'cancel-children'
  from asked
  union all
  select distinct child.parent_id, 'cancel-children'
  from child
  where not exists (select from held where held.id = child.id)
)
select job_id from ended

-- Cancels the children of jobs that were cancelled or superseded, where the parent asked for that: waiting ones at
-- once, running ones by a request to their handlers. Never waits: it passes over locked rows and requests another look
-- at their parents. Answers with the children that ended, whose own children are next. Locks runs in the order of their
-- ids. Indexes: job_child_uq, job_run_pk.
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
  select child.id, child.details, run.state
  from (select child.id, child.details from child order by child.id) as child
  cross join lateral (
    select job_run.state
    from workhorse.job_run
    where job_run.job_id = child.id
    for no key update skip locked
  ) as run
),
removed as (
  delete from workhorse.job_run
  where job_run.job_id = any (array(select held.id from held where held.state <> 'running'))
  returning job_run.job_id, job_run.type, job_run.attempt
),
outcome as (
  insert into workhorse.job_outcome (job_id, state, attempt, error, finished_at, keep_until)
  select
    removed.job_id, 'cancelled', removed.attempt, held.details, moment.at,
    workhorse.cancelled_until(removed.type, moment.at)
  from removed
  join held on held.id = removed.job_id
  cross join moment
),
asked as (
  update workhorse.job_run
  set cancel_request = held.details
  from held
  where job_run.job_id = held.id
    and held.state = 'running'
    -- with the join alone, a plan made for an empty table reads all runs
    and job_run.job_id = any (array(select held.id from held where held.state = 'running'))
    and job_run.cancel_request is null
  returning job_run.job_id
),
event as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select
    held.id, moment.at, case when held.state = 'running' then 'cancel-requested' else 'cancelled' end, held.details
  from (
    select removed.job_id from removed
    union all
    select asked.job_id from asked
  ) as told
  join held on held.id = told.job_id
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
select job_id from removed

-- Aborts the running attempts of the given jobs for an operator, and makes the jobs ready again. As when a node shuts
-- down, each job keeps its position in the queue, and the attempt is not counted. The handler may keep running, so it
-- is recorded in lingering_handler until it returns. The job_event row has the attempt's fencing token (fence), by
-- which the node learns that the attempt was aborted. Returns the jobs, each with its cancellation request, if any.
-- Locks: the job_run rows for update, which waits for a step that is being stored. The caller has locked the jobs.
-- Indexes: job_run_pk, job_pk.
with moment as materialized (
  select workhorse.clock() as at
),
putting_back as materialized (
  select run.*
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (
    select
      ctid as row_id, 'released' as reason, run_at, attempt as claimed_attempt, started_at,
      attempt - case when suspended then 0 else 1 end as attempt
    from workhorse.job_run
    where job_id = given.id
    for update
  ) as run
),
again as (
  \ir ../../state/put-back.part.sql
  from putting_back
  where job_run.ctid = putting_back.row_id
  returning
    job_run.job_id, job_run.fence, job_run.queue, job_run.cancel_request, job_run.run_at, putting_back.claimed_attempt,
    putting_back.started_at
),
lingering as (
  insert into workhorse.lingering_handler
  select handler.*
  from again
  cross join moment
  cross join workhorse.as_lingering(again.job_id, 'stopped', moment.at) as handler
),
event as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select
    job_id, moment.at, 'attempt-released', claimed_attempt,
    cast(:details as jsonb) || jsonb_build_object('fence', fence, 'startedAt', started_at, 'dueAt', run_at)
  from again
  cross join moment
)
select job_id, queue, cancel_request from again

-- Ends jobs by deleting their job_run rows and inserting job_outcome rows, and requests a wake-up for the job that
-- waits for each to end (next_id). For a job that has failed, or is superseded or cancelled after a step, it also
-- creates the job that runs the failure handler. If state is another constant, the planner removes the calls that
-- create this job.
-- This is the core of end.part.sql, which describes the input and the result. Include it directly only if every job
-- succeeds.
ended as (
  delete from workhorse.job_run
  using (
    select given.*
    from (
      select
        cast(null as tid) as row_id, cast(null as uuid) as job_id, cast(null as smallint) as attempt,
        cast(null as jsonb) as result, cast(null as jsonb) as error, cast(null as timestamptz) as keep_until,
        cast(null as uuid) as parent_id, cast(null as uuid) as newer_id, 'reinvoke' as superseded_by,
        false as erased
    ) as defaults
    cross join lateral (
      select
        row_id, job_id, state, at, attempt, result, error, keep_until, parent_id, newer_id, superseded_by, erased
      from ending
    ) as given
  ) as given
  -- Either row_id or job_id is the constant null, so the planner keeps only the other comparison.
  where job_run.ctid = given.row_id or job_run.job_id = given.job_id
  returning
    job_run.job_id, job_run.fence, job_run.started_at, job_run.next_id, job_run.watched, given.state, given.at,
    coalesce(given.attempt, job_run.attempt) as attempt, given.result, given.keep_until, given.error as cause,
    case
      when given.state = 'superseded'
      then jsonb_build_object('type', 'superseded', 'message', 'superseded by ' || given.superseded_by)
      else given.error
    end as error,
    given.parent_id, given.newer_id,
    case
      when given.state = 'failed' then workhorse.start_failure_job(job_run.job_id, job_run.type, given.at)
      when given.state = 'superseded' then workhorse.fail_superseded(job_run.job_id, job_run.type, given.at)
      -- A job that was never claimed has no steps. An erasure runs nothing, and neither does a purge that an expired
      -- lease has turned into a cancellation.
      when given.state = 'cancelled' and job_run.fence > 0 and not given.erased
        and (given.error = job_run.purge_request) is not true
      then workhorse.fail_cancelled(job_run.job_id, job_run.type, given.at)
    end as failure_job_id
),
outcome as (
  insert into workhorse.job_outcome (job_id, state, attempt, result, error, started_at, finished_at, keep_until)
  select job_id, state, attempt, result, error, started_at, at, keep_until
  from ended
),
next_woken as (
  insert into workhorse.follow_up (job_id, kind)
  select ended.next_id, 'wake'
  from ended
  where ended.next_id is not null
)

-- Makes scheduled or suspended jobs ready at once on behalf of an operator, which also cuts a sleep short. A job that
-- waits for another job to end becomes due, but keeps waiting.
-- If a job is debounced (delayed so that further requests with its key merge into it), that delay ends now and its
-- key expires. The job keeps the expired key, so that the next request with the key still finds it. The job of that
-- request then runs after this job, or is recorded as its replacement.
-- Returns each job that was changed, with its queue. It also returns each busy job, which is locked or has just
-- changed, without a queue. The caller must lock that job and try again.
-- Expects given (id).
run as materialized (
  -- Read the clock for each job, so that the jobs become due in the given order.
  select locked.*, found.*, workhorse.clock() as at
  from given
  cross join lateral (
    select job.ctid as job_row_id, job.id as job_id, job.key_mode
    from workhorse.job
    where job.id = given.id
      and job.xmin = (select seen.xmin from workhorse.job as seen where seen.id = given.id)
    for no key update skip locked
  ) as locked
  cross join lateral (
    select job_run.ctid as row_id, job_run.state, job_run.run_at
    from workhorse.job_run
    where job_run.job_id = locked.job_id
      and job_run.xmin = (select seen.xmin from workhorse.job_run as seen where seen.job_id = given.id)
    for no key update skip locked
  ) as found
),
rescheduling as (
  select run.row_id, run.job_row_id, run.key_mode, least(run.run_at, run.at) as run_at, run.at
  from run
  where run.state in ('scheduled', 'waiting')
),
moved as (
  \ir ../../state/reschedule.part.sql,
      -- With a fence above 0, a debounced job counts as started. The next request with withoutFollowUp then gets
      -- a new job.
      fence = greatest(
        job_run.fence, case when rescheduling.key_mode = 'debounce' and job_run.after_id is null then 1 end
      )
  from rescheduling
  where job_run.ctid = rescheduling.row_id
  returning job_run.job_id, job_run.queue, rescheduling.job_row_id, rescheduling.at
),
due as (
  update workhorse.job
  set due_at = least(workhorse.first_due_at(job), moved.at),
      key_expires_at = case
        when job.key_mode in ('debounce', 'debounce-slot') then least(job.key_expires_at, moved.at)
        else job.key_expires_at
      end
  from moved
  where job.ctid = moved.job_row_id
),
event as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select moved.job_id, moved.at, 'run-now', cast(:details as jsonb)
  from moved
)
select moved.job_id as id, moved.queue
from moved
union all
select given.id, null
from given
where given.id not in (select job_id from run)
  and (select true from workhorse.job_run where job_id = given.id)

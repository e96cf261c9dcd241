-- Retries dead letters: makes them live again under the same ids, with their attempt count reset to 0. A deadline that
-- has passed is removed, and a due time in the future is kept. Returns the queue of each job.
-- Locks: the caller has locked the jobs and their ancestors.
-- Indexes: job_outcome_pk, job_pk, job_wait_pk.
with moment as materialized (
  select workhorse.clock() as at
),
dead as (
  delete from workhorse.job_outcome
  where job_outcome.job_id = any (cast(:ids as uuid[]))
    and concat(job_outcome.state) = 'failed'
  returning
    (select ctid from workhorse.job where job.id = job_outcome.job_id) as row_id, job_outcome.finished_at,
    job_outcome.started_at, job_outcome.error_type
),
revived as (
  update workhorse.job
  -- The new fence must exceed all earlier fences of the job, but those were deleted with its job_run row. A fence is a
  -- time in microseconds, plus at most one for each claim or recovery. So a margin of 100,000 is enough, even if the
  -- clock stands still.
  set retry_fence = 100000 + greatest(
        job.retry_fence, cast(extract(epoch from greatest(moment.at, dead.finished_at)) * 1000000 as bigint)
      ),
      key_mode = workhorse.recovered_key_mode(job.key_mode),
      -- A dedupe key has an expiry only if an operator released it, and a retry undoes that release.
      key_expires_at = case when job.key_mode not in ('dedupe', 'released-dedupe') then job.key_expires_at end,
      -- Keep the old deadline as passedDeadline, because repeated requests with an idempotency key are compared with
      -- it.
      options = case
        when cast(job.options ->> 'deadline' as timestamptz) <= moment.at
        then job.options - 'deadline' || jsonb_build_object('passedDeadline', job.options -> 'deadline')
        else job.options
      end - 'minAttempts'
  from dead
  cross join moment
  where job.ctid = dead.row_id
  returning
    job.id, job.queue, job.type, job.priority, job.concurrency_key, job.retry_fence, job.place_id, dead.error_type,
    dead.started_at,
    -- A job with a concurrency key returns to its position before the later jobs of that key.
    case
      when job.concurrency_key is not null or workhorse.first_due_at(job) > moment.at then workhorse.first_due_at(job)
    end as due_at
),
-- The history entry saves the start time of the last attempt, which was stored only in the deleted outcome.
event as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select
    revived.id, moment.at, 'retried',
    cast(:details as jsonb) || jsonb_build_object('request', cast(:request as text), 'startedAt', revived.started_at)
  from revived
  cross join moment
),
-- Each job reads the clock when its job_run row is inserted, so the jobs join their queues in the given order.
new_run as (
  select
    revived.id, revived.queue, revived.type, revived.priority, revived.concurrency_key, revived.place_id,
    workhorse.clock() as at, greatest(revived.due_at, sleep.until) as run_at, revived.retry_fence as fence
  from (
    select revived.*
    from unnest(cast(:ids as uuid[])) with ordinality as given (id, ord)
    -- PostgreSQL never runs a full join as a nested loop, which would be slow for many rows.
    full join revived using (id)
    order by given.ord
    offset 0
  ) as revived
  cross join moment
  -- A job whose deadline cut a sleep short sleeps for the rest of it.
  left join lateral (
    select case when job_wait.kind = 'sleep' and job_wait.until > moment.at then job_wait.until end as until
    from workhorse.job_wait
    where job_wait.job_id = revived.id
      and revived.error_type = 'deadline-passed'
    order by job_wait.fence desc
    limit 1
  ) as sleep on true
  where revived.id is not null
)
\ir ../../state/insert-run.part.sql
returning job_run.queue

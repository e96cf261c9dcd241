-- Inserts a job for each enqueue request whose key is free, and returns the new jobs. This is the body of
-- accept-jobs.sql, whose header describes the locks. It is a part so that accept-timed-job.sql can include it too.
-- Expects the CTE request.
bound as materialized (
  select
    \ir limit-wait.part.sql
),
moment as materialized (
  select clock.at as began_at, coalesce(cast(:batch_at as timestamptz), clock.at) as at
  from (select workhorse.clock() as at from bound) as clock
),
new_job as (
  select request.*, moment.at as created_at
  from request
  cross join moment
  where
    \ir secret-is-current.part.sql
),
new_run as (
  \ir ../state/insert-job.part.sql
  order by given.key_hash
  on conflict (key_hash) where key_hash is not null do nothing
  returning
    id, queue, type, priority, concurrency_key, run_at, cast(options ->> 'delay' as bigint) as delay_ms, key_mode,
    key_expires_at, created_at as at, created_at as placed_at, occurrence is not null as due_at_commit
),
run as (
  \ir ../state/insert-run.part.sql
  returning job_id, state, run_at, placed_at
)
select
  run.job_id as id, run.placed_at as created_at,
  workhorse.clock() - (select moment.began_at from moment) > make_interval(secs => :wait_ms / 1000.0) as waited,
  case when run.state = 'ready' then 0 else extract(epoch from run.run_at - run.placed_at) * 1000 end as delay_ms
from run

-- Moves a job to another time. An offset keeps the order among jobs with a concurrency key. A job that has begun keeps
-- the place that a retry returns it to. The caller has locked the job and its run. Indexes: job_pk, job_run_pk.
with moved as (
  update workhorse.job_run
  set state = 'scheduled',
    run_at = cast(:run_at as timestamptz)
      + case when concurrency_key is null then 0 else cast(:offset_us as bigint) end * interval '1 microsecond'
  where job_id = :id
  returning job_id, run_at, attempt
),
due as (
  update workhorse.job
  set due_at = moved.run_at
  from moved
  where job.id = :id
    and moved.attempt = 0
)
insert into workhorse.job_event (job_id, at, kind, details)
select moved.job_id, workhorse.clock(), 'rescheduled', cast(:details as jsonb)
from moved

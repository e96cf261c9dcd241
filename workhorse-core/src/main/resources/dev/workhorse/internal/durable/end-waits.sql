-- Marks the named waits of a job as timed out, if their time is over and no event has ended them. Returns 0 and changes
-- nothing if the attempt has lost its lease.
-- Locks: the job_run row, as may_write_step does, then the waits.
-- Indexes: job_run_pk, job_wait_pk.
with held as materialized (
  select cast(:job_id as uuid) as job_id
  where workhorse.may_write_step(:job_id, :fence)
),
ended as (
  update workhorse.job_wait
  set ended_at = workhorse.clock()
  from held
  where job_wait.job_id = held.job_id
    and job_wait.name = any (:names)
    and job_wait.ended_at is null
    and job_wait.until <= workhorse.clock()
)
select count(*) from held

-- Records that a failure job has undone steps of its dead letter, if its attempt still has its lease. Returns 1 if it
-- has, and otherwise 0.
-- Locks: the run, as may_write_step does, then the link, which nobody else writes while the failure job is live.
-- Indexes: job_run_pk, job_failure_pk.
with held as materialized (
  select cast(:job_id as uuid) as job_id
  where workhorse.may_write_step(:job_id, :fence)
),
marked as (
  update workhorse.job_failure
  set compensated_at = workhorse.clock()
  from held
  where job_failure.job_id = :letter_id
    and job_failure.compensated_at is null
)
select count(*) from held

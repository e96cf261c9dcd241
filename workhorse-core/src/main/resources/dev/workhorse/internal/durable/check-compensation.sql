-- Returns 1 if the attempt of a failure job still has its lease, and whether its dead letter is marked as compensated.
-- Locks: the run, as may_write_step does.
-- Indexes: job_run_pk, job_failure_pk.
select
  cast(workhorse.may_write_step(:job_id, :fence) as integer) as has_lease,
  (select compensated_at from workhorse.job_failure where job_id = :letter_id) is not null as compensated

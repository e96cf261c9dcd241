-- Runs before a failure handler undoes (compensates) steps of a dead letter. Returns has_lease, which is 1 if the
-- attempt of the failure handler still has its lease, and whether the dead letter is already flagged as compensated.
-- Locks: the job_run row, as may_write_step does.
-- Indexes: job_run_pk, job_failure_pk.
select
  cast(workhorse.may_write_step(:job_id, :fence) as integer) as has_lease,
  (select compensated_at from workhorse.job_failure where job_id = :letter_id) is not null as compensated

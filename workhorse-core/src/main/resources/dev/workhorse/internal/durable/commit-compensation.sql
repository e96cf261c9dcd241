-- Flags a dead letter as compensated, which means that its failure handler undoes some of its steps. Runs outside the
-- failure handler's transaction. Returns whether the flag is stored, and whether the failure handler's attempt still
-- has its lease.
-- Locks: the job_run row, for key share, and skips it if it is locked; then the dead letter's job_failure row.
-- Indexes: job_run_pk, job_failure_pk.
with
\ir lock-run.part.sql
marked as (
  update workhorse.job_failure
  set compensated_at = workhorse.clock()
  from held
  where job_failure.job_id = :letter_id
    and job_failure.compensated_at is null
)
select stored, has_lease from answer

-- Records that a failure job undoes steps of its dead letter, outside its handler's transaction. Returns whether that
-- is stored, and whether the attempt still has its lease.
-- Locks: the run, for key share, and skips it if it is locked; then the link.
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

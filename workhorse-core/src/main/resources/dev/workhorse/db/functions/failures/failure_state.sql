-- Returns whether the failure handler of a dead letter prevents its retry, as one of these states, or null if it does
-- not:
-- - failure-job-open: the job that runs the failure handler has not finished, or has failed and was not dismissed, so
--   it may have done only half its work;
-- - compensated: that job has ended, and has undone steps of the dead letter.
-- Once the job that runs the failure handler has left the state failure-job-open, it never runs again (see
-- failure_obstacle). So an outdated snapshot may wrongly forbid a retry, but never wrongly allows one.
-- Locks nothing. Indexes: job_failure_pk, job_run_pk, job_outcome_pk.
-- This is a stored function because recovery, retention and the details of a job share this rule.
create function workhorse.failure_state(of_job uuid) returns text
language plpgsql stable strict
set enable_seqscan = off
as $$
begin
  return (
    select case
      when (select true from workhorse.job_run where job_id = failure.failure_job_id)
        or (select state = 'failed' and not dismissed from workhorse.job_outcome where job_id = failure.failure_job_id)
      then 'failure-job-open'
      when failure.compensated_at is not null then 'compensated'
    end
    from workhorse.job_failure as failure
    where failure.job_id = of_job
  );
end
$$;

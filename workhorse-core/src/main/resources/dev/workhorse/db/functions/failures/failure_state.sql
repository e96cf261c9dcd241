-- Returns the state of a dead letter's compensation, or null if nothing stands in the way of its retry.
-- failure-job-open: its failure job is live, or is a dead letter that was not dismissed and may have done half its
-- work. compensated: the failure job has ended, and has undone steps.
-- A closed failure job never runs again (see failure_obstacle), so an outdated snapshot errs on the safe side.
-- Locks nothing. Indexes: job_failure_pk, job_run_pk, job_outcome_pk.
-- A function because recovery, retention and the details of a job share this rule.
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

-- Creates the failure job of a job that is being superseded, if that job has stored a step. The newer job starts
-- without those steps, so nothing else would undo them. Returns the id of the failure job, or null.
-- A stored failure is no such step. fail_cancelled applies the same rule to a cancelled job.
-- Locks: the caller has deleted the job_run row of the superseded job, so it can store no more steps.
-- Indexes: checkpoint_pk, and those of start_failure_job.
-- This is a stored function because it needs a new snapshot, to see a step that the caller's delete has waited for.
create function workhorse.fail_superseded(of_job uuid, of_type text, moment timestamptz) returns uuid
language plpgsql volatile
set enable_seqscan = off
as $$
begin
  if (select true from workhorse.checkpoint where job_id = of_job and failure_of is null limit 1) then
    return workhorse.start_failure_job(of_job, of_type, moment);
  end if;
  return null;
end
$$;

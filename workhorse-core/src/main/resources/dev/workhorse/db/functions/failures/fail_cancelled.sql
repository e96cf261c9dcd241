-- Creates the failure job of a job that is being cancelled, if its failure handler asks for that and the job has stored
-- a step. Returns the id of the failure job, or null.
-- Locks: the caller has deleted the job_run row of the cancelled job, so it can store no more steps.
-- Indexes: failure_handler_pk, and those of fail_superseded.
-- This is a stored function so that statements which end jobs prepare this only when a job is cancelled.
create function workhorse.fail_cancelled(of_job uuid, of_type text, moment timestamptz) returns uuid
language plpgsql volatile
set enable_seqscan = off
as $$
begin
  if (select on_cancel from workhorse.failure_handler where type = of_type) then
    return workhorse.fail_superseded(of_job, of_type, moment);
  end if;
  return null;
end
$$;

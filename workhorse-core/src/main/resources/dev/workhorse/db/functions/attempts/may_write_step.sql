-- Returns whether a job attempt still has its lease, and may therefore store a step such as a checkpoint. Also tags the
-- transaction with the attempt's advisory lock (see mark_transaction).
-- Locks the job_run row for key share. That lock keeps the attempt from ending until the commit, but does not block
-- heartbeats and cancellation requests. The transaction of a transactional handler takes no row lock here, because it
-- checks its lease again before it commits. Index: job_run_pk.
-- This is a stored function because every statement that writes a step must make the same check.
create function workhorse.may_write_step(of_job uuid, of_fence bigint) returns boolean
language plpgsql volatile
set enable_seqscan = off
as $$
begin
  -- The transaction of a batch handler is already tagged, and one lock per item could fill the lock table.
  if workhorse.attempt_mark(of_job, of_fence)
    = any (cast(nullif(current_setting('workhorse_attempt.batch', true), '') as bigint[]))
  then
    return true;
  end if;
  if not workhorse.mark_transaction(of_job, of_fence) then
    return false;
  end if;
  if current_setting('workhorse_attempt.mark', true) = cast(workhorse.attempt_mark(of_job, of_fence) as text) then
    return true;
  end if;
  perform
  from workhorse.job_run
  where job_run.job_id = of_job and job_run.fence = of_fence and job_run.worker is not null
  for key share;
  return found;
end
$$;

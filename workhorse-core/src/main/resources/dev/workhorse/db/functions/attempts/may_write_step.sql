-- Returns whether an attempt still has its lease and may store a step, and marks the transaction as the attempt's.
-- Locks the run for key share. That keeps the attempt from ending until the commit, but lets heartbeats and requests to
-- cancel pass. The transaction of a transactional handler locks no row, because it checks its fence again before it
-- commits. Index: job_run_pk.
-- A function because every statement that writes a step must make the same check.
create function workhorse.may_write_step(of_job uuid, of_fence bigint) returns boolean
language plpgsql volatile
set enable_seqscan = off
as $$
begin
  -- The transaction of a batch is already marked, and a lock for each item could fill the lock table.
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

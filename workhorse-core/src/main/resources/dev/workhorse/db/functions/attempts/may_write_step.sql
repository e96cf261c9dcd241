-- Tells whether an attempt may write a step. The transaction of a transactional handler locks nothing, because it checks
-- its fence again before it commits. Any other takes the weakest lock on the run: that keeps the attempt from ending
-- until the commit, and lets heartbeats, requests to cancel and jobs that follow it pass.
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

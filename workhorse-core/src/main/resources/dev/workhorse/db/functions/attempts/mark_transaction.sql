-- Marks the current transaction as belonging to an attempt, and returns whether the attempt still has its lease. An
-- attempt that a test runs on its own thread has no worker row and gets no mark, because the transaction may be the
-- test's.
-- Takes the attempt's advisory lock in shared mode, and locks no row. Indexes: job_run_pk, worker_pk.
-- A function because several statements share it, and it needs its own planner settings on the application's
-- connections.
create function workhorse.mark_transaction(of_job uuid, of_fence bigint) returns boolean
language plpgsql volatile
set enable_seqscan = off
as $$
begin
  perform (
    select pg_advisory_xact_lock_shared(workhorse.attempt_mark(of_job, of_fence))
    from workhorse.worker
    where worker.id = job_run.worker
  )
  from workhorse.job_run
  where job_run.job_id = of_job and job_run.fence = of_fence and job_run.worker is not null;
  return found;
end
$$;

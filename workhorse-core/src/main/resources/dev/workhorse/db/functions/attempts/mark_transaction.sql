-- Tags the current transaction with the advisory lock of a job attempt (see attempt_mark), so that other nodes can find
-- and terminate the transaction. Returns whether the attempt still has its lease.
-- If a test runs the job on its own thread, the attempt has no row in worker. The transaction then gets no tag, because
-- it may be the test's own.
-- Takes the attempt's advisory lock in shared mode, and locks no row. Indexes: job_run_pk, worker_pk.
-- This is a stored function because several statements share it, and it needs its own planner settings on the
-- application's connections.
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

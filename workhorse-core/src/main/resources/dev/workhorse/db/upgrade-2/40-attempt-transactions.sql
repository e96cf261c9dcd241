--liquibase formatted sql

-- Names the advisory lock that marks the transactions of an attempt. It is only taken in shared mode, so it blocks nobody.
--changeset workhorse:2-attempt-mark splitStatements:false
create function ${schema}.attempt_mark(of_job uuid, of_fence bigint) returns bigint
language sql immutable
as $$
select pg_catalog.uuid_hash_extended(of_job, of_fence)
$$;

-- Marks the current transaction as one of an attempt, and tells whether the attempt has its lease. An attempt that a
-- test runs on its own thread has no node and gets no mark, because the transaction may be that of the test.
--changeset workhorse:2-mark-transaction splitStatements:false
create function ${schema}.mark_transaction(of_job uuid, of_fence bigint) returns boolean
language plpgsql volatile
set enable_seqscan = off
as $$
begin
  perform (
    select pg_advisory_xact_lock_shared(${schema}.attempt_mark(of_job, of_fence))
    from ${schema}.worker
    where worker.id = job_run.worker
  )
  from ${schema}.job_run
  where job_run.job_id = of_job and job_run.fence = of_fence and job_run.worker is not null;
  return found;
end
$$;

-- Tells whether an attempt may write a step. The transaction of a transactional handler locks nothing, because it checks
-- its fence again before it commits. Any other takes the weakest lock on the run: that keeps the attempt from ending
-- until the commit, and lets heartbeats, requests to cancel and jobs that follow it pass.
--changeset workhorse:2-may-write-step splitStatements:false
create function ${schema}.may_write_step(of_job uuid, of_fence bigint) returns boolean
language plpgsql volatile
set enable_seqscan = off
as $$
begin
  -- The transaction of a batch is already marked, and a lock for each item could fill the lock table.
  if ${schema}.attempt_mark(of_job, of_fence)
    = any (cast(nullif(current_setting('workhorse_attempt.batch', true), '') as bigint[]))
  then
    return true;
  end if;
  if not ${schema}.mark_transaction(of_job, of_fence) then
    return false;
  end if;
  if current_setting('workhorse_attempt.mark', true) = cast(${schema}.attempt_mark(of_job, of_fence) as text) then
    return true;
  end if;
  perform
  from ${schema}.job_run
  where job_run.job_id = of_job and job_run.fence = of_fence and job_run.worker is not null
  for key share;
  return found;
end
$$;

-- Ends the sessions whose transactions have one of the given marks, which frees their locks. Returns one row for each:
-- false if the database user may not end it.
--changeset workhorse:2-end-transactions splitStatements:false
create function ${schema}.end_transactions(marks bigint[]) returns setof boolean
language plpgsql volatile strict
as $$
declare
  holder integer;
begin
  for holder in
    select pg_locks.pid
    from pg_catalog.pg_locks
    where pg_locks.locktype = 'advisory'
      and pg_locks.objsubid = 1
      and pg_locks.database = (select oid from pg_catalog.pg_database where datname = current_database())
      and (cast(pg_locks.classid as bigint) << 32 | cast(pg_locks.objid as bigint)) = any (marks)
  loop
    begin
      perform pg_terminate_backend(holder);
      return next true;
    exception when insufficient_privilege then
      return next false;
    end;
  end loop;
end
$$;

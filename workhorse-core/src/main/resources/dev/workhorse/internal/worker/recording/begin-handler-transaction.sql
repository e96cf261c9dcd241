-- Marks the transaction of a transactional handler, so that other nodes can end it and its steps lock nothing. Returns
-- whether the attempt still has its lease.
-- Locks: the attempt's shared advisory lock.
-- Indexes: job_run_pk, worker_pk.
select
  workhorse.mark_transaction(:job_id, :fence) as has_lease,
  set_config('workhorse_attempt.mark', cast(workhorse.attempt_mark(:job_id, :fence) as text), true)

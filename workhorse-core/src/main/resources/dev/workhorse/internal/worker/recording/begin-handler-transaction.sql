-- Tags the transaction of a transactional handler with the advisory lock of its attempt, so that other nodes can find
-- and terminate it. Also names the attempt in a transaction-local setting, which tells the function may_write_step that
-- it can store the attempt's checkpoints without locking its job_run row. Returns whether the attempt still has its
-- lease, and whether that answer comes from a standby, which may lack the claim.
-- Locks: the attempt's shared advisory lock.
-- Indexes: job_run_pk, worker_pk.
select
  workhorse.mark_transaction(:job_id, :fence) as has_lease, pg_is_in_recovery() as on_standby,
  set_config('workhorse_attempt.mark', cast(workhorse.attempt_mark(:job_id, :fence) as text), true)

-- Tags the transaction of a batch handler with the advisory locks of its jobs' attempts, so that other nodes can find
-- and terminate it. Also lists the attempts in a transaction-local setting, which tells the function may_write_step
-- that it can store their checkpoints without locking their job_run rows.
-- Locks: a shared advisory lock for each of the first eight items only, because PostgreSQL's lock table is small.
-- Indexes: job_run_pk, worker_pk.
select
  count(case when item.position <= 8 then workhorse.mark_transaction(item.job_id, item.fence) end),
  set_config('workhorse_attempt.batch', cast(array_agg(workhorse.attempt_mark(item.job_id, item.fence)) as text), true)
from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) with ordinality as item (job_id, fence, position)

-- Marks the transaction of a batch handler, so that other nodes can end it and the steps of its items lock nothing.
-- Locks: a shared advisory lock for each of the first eight items only, because PostgreSQL's lock table is small.
-- Indexes: job_run_pk, worker_pk.
select
  count(case when item.position <= 8 then workhorse.mark_transaction(item.job_id, item.fence) end),
  set_config('workhorse_attempt.batch', cast(array_agg(workhorse.attempt_mark(item.job_id, item.fence)) as text), true)
from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) with ordinality as item (job_id, fence, position)

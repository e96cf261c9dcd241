-- As accept-job.sql, for a job that is due at once and for which :worker has a free slot. The job is inserted as
-- claimed if an ordinary claim would take it now: its queue is open, and has at most :spare_slots other ready jobs.
-- After a wait for the key it is only ready, because the statement's snapshot and time are outdated.
-- Returns the fence, which is 0 for a ready job, and the payload as it is stored. Run it outside transactions only.
-- Locks: no existing row. Waits up to :max_wait for an open transaction that inserts the same key.
-- Indexes: job_key_hash_uq, job_run_ready_idx, queue_control_pk.
with
\ir new-job.part.sql,
accepted as (
  \ir ../state/insert-job.part.sql
  on conflict (key_hash) where key_hash is not null do nothing
  returning
    id, queue, type, priority, concurrency_key, created_at as at, cast(payload as text) as payload,
    workhorse.clock() - created_at > cast(:waited_after_ms as float8) * interval '1 millisecond' as waited,
    workhorse.count_ready(queue, :spare_slots + 1) as others_ready
),
new_run as (
  select
    asked.*, cast(:lease_ms as bigint) as lease_ms,
    case
      when not asked.waited and asked.others_ready <= :spare_slots and
        \ir ../worker/claim/queue-is-open.part.sql
      then cast(:worker as uuid)
    end as claimed_by
  from accepted as asked
  offset 0
),
inserted as (
  \ir ../state/insert-run.part.sql
  returning fence
)
select accepted.waited, inserted.fence, accepted.payload, accepted.others_ready > 0 as others_ready
from accepted
cross join inserted

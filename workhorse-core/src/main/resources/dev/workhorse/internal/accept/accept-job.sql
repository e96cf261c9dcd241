-- Accepts one request whose job is due at once or after a delay: the fast form of accept-jobs.sql. Returns one row if
-- it inserted the job, which tells whether the insert had to wait. Returns no row and writes nothing if the key is
-- held, or was hashed with an outdated secret. It does not look for the key first, which would cost every new key a
-- tenth more.
-- Locks: no existing row. Waits up to :max_wait for an open transaction that inserts the same key.
-- Index: job_key_hash_uq.
with
\ir new-job.part.sql,
accepted as (
  \ir ../state/insert-job.part.sql
  on conflict (key_hash) where key_hash is not null do nothing
  returning id, queue, type, priority, concurrency_key, created_at as at
),
new_run as (
  select accepted.*, cast(:delay_ms as bigint) as delay_ms from accepted
)
\ir ../state/insert-run.part.sql
returning workhorse.clock() - run_at > cast(:waited_after_ms as float8) * interval '1 millisecond' as waited

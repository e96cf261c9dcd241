-- Accepts one request whose job is due at once or after a delay: the fast form of accept-jobs.sql. Returns one row if
-- it inserted the job, which tells whether the insert had to wait. Returns no row and writes nothing if the key is
-- held, or was hashed with an outdated secret. It does not look for the key first, which would cost every new key a
-- tenth more.
-- Locks: no existing row. Waits up to :max_wait for an open transaction that inserts the same key.
-- Index: job_key_hash_uq.
with moment as materialized (
  select
    workhorse.clock() as at,
    \ir limit-wait.part.sql
),
new_job as (
  select
    cast(:id as uuid) as id, :queue as queue, :type as type, :payload as payload, cast(:priority as bigint) as priority,
    :concurrency_key as concurrency_key, :tags as tags, :options as options, :trace_context as trace_context,
    cast(:key_hash as bytea) as key_hash, :key_mode as key_mode, :key_scope as key_scope, :key_preview as key_preview,
    cast(:key_length as bigint) as key_length, cast(:key_fingerprint as bytea) as key_fingerprint,
    cast(:key_window_ms as bigint) as key_window_ms, cast(:hold_ms as bigint) as hold_ms,
    cast(:secret_tag as bytea) as secret_tag, cast(:follow_up as boolean) as follow_up, moment.at as created_at
  from moment
  where
    \ir secret-is-current.part.sql
),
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

-- Accepts the requests of a batch whose keys are free, and returns the new jobs. No two requests may have the same key.
-- decide-held.sql decides the others. Inserts nothing if the keys were hashed with an outdated secret. It does not look
-- for the keys first, because a plan made for a small table would keep reading all of it.
-- Locks: no existing row. Inserts in the order of the key hashes, and waits up to :max_wait for an open transaction
-- that inserts one of the keys.
-- Index: job_key_hash_uq.
with bound as materialized (
  select
    \ir limit-wait.part.sql
),
moment as materialized (
  select clock.at as began_at, coalesce(cast(:batch_at as timestamptz), clock.at) as at
  from (select workhorse.clock() as at from bound) as clock
),
request as materialized (
  select *
  from unnest(
    cast(:id as uuid[]), cast(:queue as text[]), cast(:type as text[]), cast(:payload as text[]),
    cast(:priority as bigint[]), cast(:concurrency_key as text[]), cast(:run_at as timestamptz[]),
    cast(:tags as text[]), cast(:options as text[]), cast(:trace_context as text[]),
    cast(:key_hash as bytea[]), cast(:key_mode as text[]), cast(:key_scope as text[]), cast(:secret_tag as bytea[]),
    cast(:key_preview as text[]), cast(:key_length as bigint[]), cast(:key_fingerprint as bytea[]),
    cast(:key_window_ms as bigint[]), cast(:hold_ms as bigint[]), cast(:slot_ms as bigint[]),
    cast(:occurrence as text[]), cast(:follow_up as boolean[])
  ) as given (
    id, queue, type, payload, priority, concurrency_key, run_at, tags, options, trace_context,
    key_hash, key_mode, key_scope, secret_tag, key_preview, key_length, key_fingerprint,
    key_window_ms, hold_ms, slot_ms, occurrence, follow_up
  )
),
new_job as (
  select request.*, moment.at as created_at
  from request
  cross join moment
  where
    \ir secret-is-current.part.sql
),
new_run as (
  \ir ../state/insert-job.part.sql
  order by given.key_hash
  on conflict (key_hash) where key_hash is not null do nothing
  returning
    id, queue, type, priority, concurrency_key, run_at, cast(options ->> 'delay' as bigint) as delay_ms, key_mode,
    key_expires_at, created_at as at, created_at as placed_at, occurrence is not null as due_at_commit
),
run as (
  \ir ../state/insert-run.part.sql
  returning job_id, state, run_at, placed_at
)
select
  run.job_id as id, run.placed_at as created_at,
  workhorse.clock() - (select moment.began_at from moment) > make_interval(secs => :wait_ms / 1000.0) as waited,
  case when run.state = 'ready' then 0 else extract(epoch from run.run_at - run.placed_at) * 1000 end as delay_ms
from run

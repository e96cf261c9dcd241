-- Inserts rows into job. Each new job also needs a row in job_run, from insert-run.part.sql.
-- Expects new_job (id, queue, type, payload, priority, options, created_at), and optionally any column of the subquery
-- "defaults" below. A job's key, such as its idempotency key, expires hold_ms milliseconds after created_at. If slot_ms
-- is set, time is divided into intervals of that length, and the key expires at the end of the current one. A key that
-- lasts until its job ends (mode while-unfinished) gets 1970-01-01 as a placeholder expiry (see
-- held-while-unfinished.part.sql).
-- The including statement adds the clauses "on conflict" and "returning".
insert into workhorse.job (
  id, queue, type, payload, priority, concurrency_key, run_at, tags, options, trace_context, created_at, due_at,
  key_hash, key_mode, key_scope, key_preview, key_length, key_fingerprint, key_window_ms, key_exclusive, key_expires_at,
  secret_tag, parent_id, child_name, cancel_with_parent, depth, event, occurrence, redrive_of, redrive_request
)
select given.*
from (
  select
    cast(null as text) as concurrency_key, cast(null as timestamptz) as run_at, cast(null as text[]) as tags,
    cast(null as jsonb) as trace_context, cast(null as timestamptz) as due_at,
    cast(null as bytea) as key_hash, cast(null as text) as key_mode, cast(null as text) as key_scope,
    cast(null as text) as key_preview, cast(null as smallint) as key_length, cast(null as bytea) as key_fingerprint,
    cast(null as bigint) as key_window_ms, cast(null as boolean) as follow_up,
    cast(null as bigint) as hold_ms, cast(null as bigint) as slot_ms, cast(null as bytea) as secret_tag,
    cast(null as uuid) as parent_id, cast(null as text) as child_name, cast(null as boolean) as cancel_with_parent,
    cast(null as smallint) as depth, cast(null as jsonb) as event, cast(null as jsonb) as occurrence,
    cast(null as uuid) as redrive_of, cast(null as bytea) as redrive_request
) as defaults
cross join lateral (
  select
    id, queue, type, cast(payload as jsonb), priority, concurrency_key, run_at, cast(tags as text[]),
    cast(options as jsonb), cast(trace_context as jsonb), created_at, due_at,
    key_hash, key_mode, key_scope, key_preview, key_length, key_fingerprint, key_window_ms, follow_up,
    coalesce(
      workhorse.slot_end(created_at, slot_ms), created_at + hold_ms * interval '1 millisecond',
      case when key_mode = 'while-unfinished' then timestamptz 'epoch' end
    ),
    secret_tag, parent_id, child_name, cancel_with_parent, depth, event, cast(occurrence as jsonb), redrive_of,
    redrive_request
  from new_job
) as given

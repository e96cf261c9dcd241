-- Accepts requests of any kind, no key twice, as far as their keys are free. Answers with the new jobs; the keys of the
-- others are held, for decide-held.sql to decide. It does not look first, so no plan that was made while the tables
-- were small reads all of them when they have grown.
-- Locks nothing that exists; inserts in the order of the key hashes. Index: job_key_hash_uq.
-- Stores no key that was hashed with a secret which the schema no longer has.
with bound as materialized (
  select case when cast(:most_wait as text) is not null then set_config('lock_timeout', :most_wait, true) end as most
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
accepted as (
  insert into workhorse.job (
    id, queue, type, payload, priority, concurrency_key, run_at, tags, options, created_at,
    key_hash, key_mode, key_scope, key_preview, key_length, key_fingerprint, key_window_ms, key_expires_at,
    secret_tag, trace_context, occurrence, key_exclusive
  )
  select
    request.id, request.queue, request.type, cast(request.payload as jsonb), request.priority,
    request.concurrency_key, request.run_at, cast(request.tags as text[]),
    cast(request.options as jsonb), moment.at,
    request.key_hash, request.key_mode, request.key_scope, request.key_preview, request.key_length,
    request.key_fingerprint, request.key_window_ms,
    coalesce(
      workhorse.slot_end(moment.at, request.slot_ms), moment.at + make_interval(secs => request.hold_ms / 1000.0)
    ),
    request.secret_tag, cast(request.trace_context as jsonb), cast(request.occurrence as jsonb), request.follow_up
  from request
  cross join moment
  where cast(:secret_check as bytea) is null
    or :secret_check = (select check_value from workhorse.key_secret where id = 1)
  order by request.key_hash
  on conflict (key_hash) where key_hash is not null do nothing
  returning
    id, queue, type, priority, concurrency_key, created_at,
    -- an occurrence is not committed before it is due
    occurrence is not null as due,
    case
      when key_mode in ('debounce', 'debounce-slot') then key_expires_at
      else coalesce(
        run_at, created_at + make_interval(secs => cast(options ->> 'delay' as bigint) / 1000.0), created_at
      )
    end as run_at
),
run as (
  insert into workhorse.job_run (job_id, queue, type, state, priority, concurrency_key, run_at, placed_at)
  select
    accepted.id, accepted.queue, accepted.type,
    case when accepted.run_at > accepted.created_at and not accepted.due then 'scheduled' else 'ready' end,
    accepted.priority, accepted.concurrency_key, accepted.run_at, accepted.created_at
  from accepted
)
select
  accepted.id, accepted.created_at,
  workhorse.clock() - (select moment.began_at from moment) > make_interval(secs => :wait_ms / 1000.0) as waited,
  case when accepted.due then 0 else extract(epoch from accepted.run_at - accepted.created_at) * 1000 end as delay_ms
from accepted

-- Accepts one request whose job is due at once or after a delay, unless its key is held: the fast form of
-- accept-jobs.sql. Returns one row if there is a new job, and none where the key is held or another transaction has
-- just won it; the next statement sees who holds it. It does not look first: a statement that also looks costs every
-- new key a tenth more. The row tells whether it waited. Locks nothing that exists; waits only for an open
-- transaction that is inserting the same key, as long as it is told to. Where the key is held nothing is written.
-- Index: job_key_hash_uq.
-- Stores no key that was hashed with a secret which the schema no longer has.
with accepted as (
  insert into workhorse.job (
    id, queue, type, payload, priority, concurrency_key, run_at, tags, options, created_at,
    key_hash, key_mode, key_scope, key_preview, key_length, key_fingerprint, key_window_ms, key_expires_at,
    secret_tag, trace_context, key_exclusive
  )
  select
    :id, :queue, :type, cast(:payload as jsonb), :priority, :concurrency_key, cast(:run_at as timestamptz),
    cast(:tags as text[]), cast(:options as jsonb), moment.at,
    :key_hash, :key_mode, :key_scope, :key_preview, :key_length, :key_fingerprint, cast(:key_window_ms as bigint),
    moment.at + cast(:key_window_ms as bigint) * interval '1 millisecond',
    :secret_tag, cast(:trace_context as jsonb), :follow_up
  from (
    select
      workhorse.clock() as at,
      case when cast(:most_wait as text) is not null then set_config('lock_timeout', :most_wait, true) end as most_wait
    offset 0
  ) as moment
  where cast(:secret_check as bytea) is null
    or :secret_check = (select check_value from workhorse.key_secret where id = 1)
  on conflict (key_hash) where key_hash is not null do nothing
  returning id, queue, type, priority, concurrency_key, created_at
)
insert into workhorse.job_run (job_id, queue, type, state, priority, concurrency_key, run_at)
select
  accepted.id, accepted.queue, accepted.type,
  case when cast(:delay_ms as bigint) is null then 'ready' else 'scheduled' end,
  accepted.priority, accepted.concurrency_key,
  accepted.created_at + coalesce(cast(:delay_ms as bigint), 0) * interval '1 millisecond'
from accepted
returning workhorse.clock() - run_at > cast(:waited_after_ms as float8) * interval '1 millisecond' as waited

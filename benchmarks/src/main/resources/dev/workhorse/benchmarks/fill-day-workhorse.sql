-- Copies the only job :jobs times, spread evenly over the last :seconds. Ids ascend and keys are random, as real ones
-- are. A key that has expired is free.
with past as materialized (
  select i, at, cast(
    lpad(to_hex(cast(extract(epoch from at) * 1000 as bigint)), 12, '0') || '70008' || left(md5(int4send(i)), 15) as uuid
  ) as id
  from generate_series(1, :jobs) as i
  cross join lateral (select now() - interval '1 second' * :seconds * (:jobs - i + 1) / :jobs as at) as created
),
job as (
  insert into workhorse.job (
    id, queue, type, payload, priority, options, created_at, key_hash, key_mode, key_scope, key_preview, key_length,
    key_fingerprint, key_window_ms, key_exclusive, key_expires_at, secret_tag
  )
  select past.id, queue, type, payload || jsonb_build_object('number', i), priority, options, at,
    case when at + (key_expires_at - created_at) > now() then sha256(int4send(i)) end,
    key_mode, key_scope, key_preview, key_length, case when key_hash is not null then sha256(int4send(-i)) end,
    key_window_ms, key_exclusive, at + (key_expires_at - created_at), secret_tag
  from past, (select * from workhorse.job limit 1) as model
)
insert into workhorse.job_outcome (job_id, state, attempt, started_at, finished_at)
select id, 'succeeded', 1, at + interval '3 ms', at + interval '15 ms' from past

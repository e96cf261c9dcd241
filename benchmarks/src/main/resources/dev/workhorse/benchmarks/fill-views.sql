-- Of 100 jobs, 10 wait in the queue mail, 1 is being retried, 1 has failed, and 88 have succeeded. The first job is the
-- parent of 2 in 100, and 5 in 100 hold a key. One job was accepted every 50 ms.
with seed as materialized (
  select
    i, i % 100 as share, at,
    cast(lpad(to_hex(cast(extract(epoch from at) * 1000 as bigint)), 12, '0') || '70008' || left(md5(i::text), 15) as uuid) as id,
    case when i % 100 between 2 and 11 then 'mail' else 'default' end as queue,
    case when i % 100 between 2 and 11 then 'newsletter' else 'order.sync' end as type
  from generate_series(1, ?) as i, lateral (select now() - interval '1 day' + i * interval '50 ms' as at) as accepted
),
error as (
  select jsonb_build_object(
    'type', 'java.lang.IllegalStateException', 'message', 'The provider is down', 'cause', 'java.net.ConnectException',
    'stack', repeat(E'\n\tat com.example.Provider.call(Provider.java:42)', 30)
  ) as details
),
job as (
  insert into workhorse.job (
    id, queue, type, payload, priority, options, created_at, parent_id, child_name, key_hash, key_mode, key_scope,
    key_preview, key_length, key_expires_at
  )
  select
    id, queue, type, jsonb_build_object('order', 'A' || i || 'Z', 'text', repeat('x', 170)), 0,
    '{"maxAttempts": "25", "retryPolicy": "polynomial"}', at, child.*, key.*
  from seed
  left join lateral (select (select id from seed where i = 1), 'part-' || i) as child (parent_id, name) on share in (13, 14)
  left join lateral (
    select sha256(uuid_send(id)), 'idempotency', 'orders', 'ord…1', 16, at + interval '2 days'
  ) as key on share >= 95
),
run as (
  insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, attempt)
  select id, queue, type, 'ready', 0, at, 0 from seed where queue = 'mail'
  union all
  select id, queue, type, 'scheduled', 0, now() + interval '1 hour', 3 from seed where share = 12
),
failure as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select id, now() - (4 - attempt) * interval '1 minute', 'attempt-failed', attempt, details
  from seed, error, generate_series(1, 3) as attempt
  where share in (12, 13)
)
insert into workhorse.job_outcome (job_id, state, attempt, error, started_at, finished_at)
select id, case share when 13 then 'failed' else 'succeeded' end, 1, case share when 13 then details end, at, at
from seed, error
where share not between 2 and 12

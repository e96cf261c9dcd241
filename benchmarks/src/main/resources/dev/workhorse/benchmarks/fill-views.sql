-- One job was accepted every 50 ms. The first three tenths are the members of three groups: one has not begun, one is
-- half done, and of the third, 3 in 100 have failed and the last 3 in 100 are being retried. Of 1,000 other jobs, 143
-- wait in the queue mail, 10 are being retried, 10 have failed, 2 wait for a signal, and the rest have succeeded. The
-- first of them is the parent of 29 in 1,000, 14 are the last job of a schedule, and 70 hold a key. Twenty nodes serve
-- all queues. The history has eight days of 200 types, whose times range from a millisecond to ten seconds.
-- The queues mail and import are a day late. Of ten jobs in mail, nine have the concurrency key of one customer, and
-- the tenth one of 997 others. The first 100 of them are running. The second member of the first group has a rare key.
with size as (
  select jobs, jobs / 10 as members from (select cast(? as integer) as jobs) as given
),
seed as materialized (
  select
    i, at, batch, place, share, role,
    cast(lpad(to_hex(cast(extract(epoch from at) * 1000 as bigint)), 12, '0') || '70008' || left(md5(i::text), 15) as uuid) as id,
    case when batch is not null then 'import' when share between 100 and 242 then 'mail' else 'default' end as queue,
    case
      when place = 0 then 'import.' || (array['waiting', 'half-done', 'failed'])[batch]
      when batch is not null then 'import.row'
      when share between 100 and 242 then 'newsletter'
      when role = 'signal' then 'order.approve'
      when share between 400 and 413 then 'report'
      else 'order.sync'
    end as type,
    case
      when i = 2 then 'rare'
      when share between 100 and 242 then case when i % 10 > 0 then 'flood' else 'customer-' || i % 997 end
    end as concurrency_key
  from size
  cross join generate_series(0, jobs - 1) as i
  cross join lateral (
    select
      now() - interval '1 day' + i * interval '50 ms' as at,
      case when i < 3 * (members + 1) then i / (members + 1) + 1 end as batch,
      case when i < 3 * (members + 1) then i % (members + 1) end as place,
      case when i >= 3 * (members + 1) then (i - 3 * (members + 1)) % 1000 end as share
  ) as position
  cross join lateral (
    select case
      when place = 0 then 'held'
      when i - 3 * (members + 1) between 100 and 199 then 'running'
      when batch = 1 or (batch = 2 and place > members / 2) or share between 100 and 242 then 'ready'
      when (batch = 3 and place > members * 97 / 100) or share between 300 and 309 then 'retrying'
      when (batch = 3 and place % 97 < 3) or share between 1 and 10 then 'failed'
      when share in (500, 501) then 'signal'
      else 'succeeded'
    end as role
  ) as role
),
-- A stack trace of this length is stored compressed, as most real ones are.
error as (
  select jsonb_build_object(
    'type', 'java.lang.IllegalStateException', 'message', 'The provider is down', 'cause', 'java.net.ConnectException',
    'stack', string_agg(format(E'\n\tat com.example.orders.P%1$s.call(P%1$s.java:%s)', left(md5(line::text), 8), line), '')
  ) as details
  from generate_series(1, 60) as line
),
job as (
  insert into workhorse.job (
    id, queue, type, payload, priority, options, created_at, parent_id, child_name, key_hash, key_mode, key_scope,
    key_preview, key_length, key_expires_at, concurrency_key
  )
  select
    id, queue, type, jsonb_build_object('order', 'A' || i || 'Z', 'text', repeat('x', 170)), 0,
    '{"maxAttempts": "25", "retryPolicy": "polynomial"}', at, child.*, key.*, concurrency_key
  from seed
  left join lateral (
    select (select id from seed where share = 0 order by i limit 1), 'part-' || i
  ) as child (parent_id, name) on share between 1 and 29
  left join lateral (
    select sha256(uuid_send(id)), 'idempotency', 'orders', 'ord…1', 16, at + interval '9 days'
  ) as key on share >= 930
),
run as (
  insert into workhorse.job_run (
    job_id, queue, type, state, priority, run_at, attempt, fence, suspended, after_id, concurrency_key
  )
  select id, queue, type, 'ready', 0, at, 0, 0, false, cast(null as uuid), concurrency_key from seed where role = 'ready'
  union all
  select id, queue, type, 'scheduled', 0, now() + interval '1 day', 3, 3, false, null, null
  from seed
  where role = 'retrying'
  union all
  select id, queue, type, 'waiting', 0, 'infinity', 1, 1, true, null, null from seed where role = 'signal'
  union all
  select id, queue, type, 'waiting', 0, 'infinity', 0, 0, false, id, null from seed where role = 'held'
),
wait as (
  insert into workhorse.job_wait (job_id, name, seq, kind, fence, since, event, filter, emitted_from)
  select id, 'approval', 1, 'event', 1, at, 'workhorse.signal/' || id || '/approval', '{}', at
  from seed
  where role = 'signal'
),
callback as materialized (
  select id, batch, (array[0, members / 2, members * 97 / 100])[batch] as checked from seed, size where place = 0
),
link as (
  insert into workhorse.job_link (waiter_id, place, job_id, kind, own, ended)
  select callback.id, place, seed.id, 'member', true, case when seed.role = 'failed' then 'failed' end
  from seed
  join callback using (batch)
  where place > 0
),
waiter as (
  insert into workhorse.job_waiter (job_id, checked, watched_id)
  select id, checked, (select id from seed where batch = callback.batch and place = checked + 1)
  from callback
),
schedule as (
  insert into workhorse.recurring_job (
    name, type, queue, payload, priority, options, every_s, zone, overlap, catch_up, next_at, last_at, last_job_id
  )
  select 'report-' || i, type, queue, '{}', 0, '{}', 172800, 'UTC', false, false, at + interval '2 days', at, id
  from seed
  where type = 'report'
),
node as (
  insert into workhorse.worker (
    id, name, queues, types, max_attempts, cancelled_retention_ms, slots, started_at, alive_until, queue_limits,
    version, obeys_key_limits
  )
  select
    gen_random_uuid(), 'node-' || node, '{default,mail,import}', (select array_agg(distinct type) from seed), '{}', '{}',
    15, now(), now() + interval '9 days',
    '{"default": {"concurrency": 5}, "mail": {"concurrency": 5}, "import": {"concurrency": 5}}', 'test', true
  from generate_series(1, 20) as node
  returning id, name
),
running as (
  insert into workhorse.job_run (
    job_id, queue, type, state, priority, run_at, attempt, fence, concurrency_key, worker, started_at, lease_until
  )
  select seed.id, queue, type, 'running', 0, at, 1, 1, concurrency_key, node.id, now(), now() + interval '9 days'
  from seed
  join node on node.name = 'node-' || i % 20 + 1
  where role = 'running'
),
history as (
  insert into workhorse.type_history (
    minutes, at, type, accepted, repeated, succeeded, failed, failed_attempts, postponements, waits, runs
  )
  select minutes, at, 'type-' || type, 57, 3, 55, type % 2, 2 * (type % 2), 1, times, times
  from (
    select 60 as minutes, date_trunc('hour', now()) - ago * interval '1 hour' as at from generate_series(192, 1, -1) as ago
    union all
    select 1, date_trunc('minute', now()) - ago * interval '1 minute' from generate_series(65, 1, -1) as ago
  ) as step
  cross join generate_series(1, 200) as type
  cross join cast(repeat('000000000001', 55) as numeric) as times
),
failure as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select id, now() - (4 - attempt) * interval '1 minute', 'attempt-failed', attempt, details
  from seed, error, generate_series(1, 3) as attempt
  where role in ('retrying', 'failed')
)
insert into workhorse.job_outcome (job_id, state, attempt, error, started_at, finished_at)
select id, role, case role when 'failed' then 3 else 1 end, case role when 'failed' then details end, at, at
from seed, error
where role in ('succeeded', 'failed')

-- Takes the number of ready jobs, which belong to 1,000 customers and are an hour late. Before them, a tenth as many
-- jobs have failed three times and wait for a retry, and another tenth have become dead letters.
with seed as materialized (
  select
    cast('7' || lpad(to_hex(i), 31, '0') as uuid) as id, now() - interval '1 hour' + i * interval '10 ms' as at,
    'customer-' || i % 1000 as customer,
    case when i > ready / 5 then 'ready' when i % 2 = 0 then 'scheduled' else 'failed' end as state
  from cast(? as integer) as ready
  cross join generate_series(1, ready + ready / 5) as i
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
  insert into workhorse.job (id, queue, type, payload, priority, options, created_at, concurrency_key)
  select id, 'default', 'order.sync', '"order"', 0, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', at, customer
  from seed
),
run as (
  insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, attempt, fence, concurrency_key)
  select id, 'default', 'order.sync', state, 0, at, 0, 0, customer from seed where state = 'ready'
  union all
  select id, 'default', 'order.sync', state, 0, at + interval '1 day', 3, 3, customer from seed where state = 'scheduled'
),
failure as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select id, at + attempt * interval '1 minute', 'attempt-failed', attempt, details
  from seed, error, generate_series(1, 3) as attempt
  where state <> 'ready'
  order by 2
)
insert into workhorse.job_outcome (job_id, state, attempt, error, started_at, finished_at)
select id, state, 3, details, at + interval '3 minutes', at + interval '3 minutes'
from seed, error
where state = 'failed'

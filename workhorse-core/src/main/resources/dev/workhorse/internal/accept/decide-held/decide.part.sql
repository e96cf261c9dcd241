-- Handles enqueue requests whose key an existing job already has. Each request is dropped as a duplicate, replaces that
-- job's content, or gets a new job that takes the key over. This is the body of decide-held.sql, whose header describes
-- the result and the locks. It is a separate file so that lock-and-decide-held.sql can include it too.
with bound as materialized (
  select
    \ir ../limit-wait.part.sql
),
moment as materialized (
  select clock.at, coalesce(cast(:batch_at as timestamptz), clock.at) as placed_at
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
    cast(:max_delay_ms as bigint[]), cast(:preserve as boolean[]), cast(:follow_up as boolean[]),
    cast(:required_concurrency_key as text[]), cast(:required_type as text[])
  ) with ordinality as given (
    id, queue, type, payload, priority, concurrency_key, run_at, tags, options, trace_context,
    key_hash, key_mode, key_scope, secret_tag, key_preview, key_length, key_fingerprint,
    key_window_ms, hold_ms, slot_ms, max_delay_ms, preserve, follow_up, required_concurrency_key, required_type, ord
  )
),
\ir held.part.sql,
\ir judge.part.sql
\ir replace.part.sql
\ir supersede.part.sql,
\ir follow.part.sql,
\ir take-over.part.sql
select
  decided.outcome, coalesce(accepted.id, held.id) as job_id, held.key_fingerprint,
  case when judged.fate = 'superseded' then judged.id end as superseded_id,
  coalesce(replaced_run.delay_ms, extract(epoch from started.run_at - accepted.created_at) * 1000) as delay_ms,
  case
    when decided.outcome in ('not_pending', 'window_elapsed_pending', 'incompatible_key_mode', 'retained')
    then (select job.payload <> cast(request.payload as jsonb) from workhorse.job where job.id = held.id)
  end as payload_differs,
  judged.erased and decided.outcome in ('not_pending', 'retained') as erased
from request
left join held on held.ord = request.ord
left join judged on judged.ord = request.ord
left join replaced_run on replaced_run.ord = request.ord
left join accepted on accepted.id = request.id
left join started on started.job_id = request.id
cross join lateral (
  select case
    when accepted.id is not null then 'accepted'
    when judged.decision <> 'free' then judged.decision
    when held.answer = 'throttled' and held.concurrency_key <> request.required_concurrency_key
    then 'other_concurrency_key'
    else held.answer
  end as outcome
) as decided
order by request.ord

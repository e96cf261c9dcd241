-- Passes keys on to new jobs. One that is to run after a started job waits, and ending that job wakes it. Inserts only
-- under keys that it has just freed, and so waits for nobody.
followed_run as (
  update workhorse.job_run
  set next_id = request.id
  from judged
  join request on request.ord = judged.ord
  where job_run.job_id = judged.id
    and judged.fate = 'followed'
),
freed as (
  update workhorse.job
  set key_hash = null,
      newer_id = case when job.key_mode not in ('idempotency', 'throttle', 'throttle-slot') then request.id end
  from judged
  join request on request.ord = judged.ord
  where job.id = judged.id
    and judged.decision = 'free'
  returning
    judged.ord, judged.at, judged.placed_at, case when judged.fate = 'followed' then judged.id end as followed_id
),
accepted as (
  insert into workhorse.job (
    id, queue, type, payload, priority, concurrency_key, run_at, tags, options, created_at,
    key_hash, key_mode, key_scope, key_preview, key_length, key_fingerprint, key_window_ms, key_expires_at,
    secret_tag, trace_context, key_exclusive, due_at
  )
  select
    request.id, request.queue, request.type, cast(request.payload as jsonb), request.priority,
    request.concurrency_key, request.run_at, cast(request.tags as text[]),
    cast(request.options as jsonb), freed.at,
    request.key_hash, request.key_mode, request.key_scope, request.key_preview, request.key_length,
    request.key_fingerprint, request.key_window_ms,
    coalesce(workhorse.slot_end(freed.at, request.slot_ms), freed.at + make_interval(secs => request.hold_ms / 1000.0)),
    request.secret_tag, cast(request.trace_context as jsonb), request.follow_up,
    case when request.key_mode not in ('debounce', 'debounce-slot') then greatest(
      request.run_at,
      freed.placed_at
        + make_interval(secs => coalesce(cast(cast(request.options as jsonb) ->> 'delay' as bigint), 0) / 1000.0)
    ) end
  from freed
  join request on request.ord = freed.ord
  returning
    id, created_at,
    case
      when key_mode in ('debounce', 'debounce-slot') then key_expires_at
      else coalesce(
        run_at,
        (select moment.placed_at from moment)
          + make_interval(secs => coalesce(cast(options ->> 'delay' as bigint), 0) / 1000.0)
      )
    end as run_at
),
started as (
  insert into workhorse.job_run (job_id, queue, type, state, priority, concurrency_key, run_at, placed_at, after_id)
  select
    accepted.id, request.queue, request.type,
    case
      when freed.followed_id is not null then 'waiting'
      when accepted.run_at > accepted.created_at then 'scheduled'
      else 'ready'
    end,
    request.priority, request.concurrency_key, accepted.run_at, freed.placed_at, freed.followed_id
  from accepted
  join request on request.id = accepted.id
  join freed on freed.ord = request.ord
  returning job_id, case when after_id is null then run_at end as run_at
)

-- Decides requests of any kind whose keys are held, no key twice: takes over keys whose ttl or window is over, replaces
-- jobs that have not started, and supersedes or follows those that have. Answers with one row for each request, in
-- their order: what became of it, or the request to compare it with; nothing where the key is free or has just changed
-- hands.
-- Where a job has started and the last request is to run after it, the new job takes the key and waits; ending the one
-- before wakes it. Deleting the run of a superseded job takes the fence from its handler; its children are left to a
-- follow-up.
-- All jobs of a batch take their places at one moment. A due job that is replaced by a due one keeps its place.
-- Locks: the jobs whose keys may have to be given up, then their runs, each in the order of the key hashes; no run
-- of a started job that a debounced request leaves alone, since its worker would have to wait.
-- The clock is read again under the lock. Inserts only under keys that it has just taken over, and so waits for nobody.
-- A request that is only repeated locks and writes nothing. Indexes: job_key_hash_uq, job_pk, job_run_pk,
-- job_outcome_pk.
with bound as materialized (
  select case when cast(:most_wait as text) is not null then set_config('lock_timeout', :most_wait, true) end as most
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
    cast(:key_hash as bytea[]), cast(:key_mode as text[]), cast(:key_scope as text[]),
    cast(:key_preview as text[]), cast(:key_length as bigint[]), cast(:key_fingerprint as bytea[]),
    cast(:key_window_ms as bigint[]), cast(:hold_ms as bigint[]), cast(:slot_ms as bigint[]),
    cast(:max_delay_ms as bigint[]), cast(:preserve as boolean[]), cast(:follow_up as boolean[])
  ) with ordinality as given (
    id, queue, type, payload, priority, concurrency_key, run_at, tags, options, trace_context,
    key_hash, key_mode, key_scope, key_preview, key_length, key_fingerprint,
    key_window_ms, hold_ms, slot_ms, max_delay_ms, preserve, follow_up, ord
  )
),
held as materialized (
  select
    request.ord, request.key_hash, job.id, job.key_fingerprint, job.key_mode, job.retry_fence,
    request.key_mode = job.key_mode and request.key_mode in ('debounce', 'debounce-slot', 'dedupe') as replaceable,
    case
      when job.key_expires_at > moment.at then
        case
          when request.key_mode in ('idempotency', 'throttle') then 'held'
          when request.key_mode = 'debounce' and job.key_mode <> 'debounce' then 'incompatible_key_mode'
          when request.key_mode = 'throttle-slot'
            and (select true from workhorse.job_run where job_run.job_id = job.id limit 1)
          then 'throttled'
        end
    end as answer
  from request
  cross join moment
  cross join lateral (
    select * from workhorse.job where job.key_hash = request.key_hash limit 1
  ) as job
),
locked as materialized (
  select affected.ord, affected.key_hash, affected.replaceable, job.id, job.created_at, job.key_expires_at,
    job.retry_fence,
    -- An operator made this debounced job run, so the next request follows it even without follow-up.
    job.key_mode = 'debounce' and job.key_expires_at <= workhorse.clock() and (
      job.retry_fence is not null
      or job.redrive_of is not null
      or (select true from workhorse.job_event where job_id = job.id and kind = 'run-now' limit 1) is not null
    ) as forced
  from (
    select * from held where held.answer is null order by held.key_hash
  ) as affected
  cross join lateral (
    select *
    from workhorse.job
    where job.id = affected.id
      and job.key_hash = affected.key_hash
      -- After a release or a retry during the wait, this snapshot is stale and the request asks again.
      and (job.key_mode, job.retry_fence) is not distinct from (affected.key_mode, affected.retry_fence)
    for no key update
  ) as job
),
run as materialized (
  select
    job_run.job_id, job_run.state, job_run.run_at, job_run.attempt, job_run.started_at, job_run.fence, job_run.worker,
    job_run.queue, job_run.type, job_run.concurrency_key,
    case
      when job_run.after_id is not null then 'behind'
      when job_run.state in ('running', 'waiting') or job_run.suspended then 'started'
      -- one that was given back has no attempt to show for what it has done
      when job_run.attempt > 0
        or replaceable.retry_fence is not null
        or (replaceable.forced and job_run.fence > 0 and not job_run.ahead)
        or (select true from workhorse.checkpoint where checkpoint.job_id = job_run.job_id limit 1)
      then 'retried'
      else 'new'
    end as stage
  from (
    select
      locked.id, locked.retry_fence, locked.forced and not request.follow_up as forced,
      request.key_mode <> 'debounce' or request.follow_up or locked.forced as also_started
    from locked
    join request on request.ord = locked.ord
    where locked.replaceable
    order by locked.key_hash
  ) as replaceable
  cross join lateral (
    select *
    from workhorse.job_run
    where job_run.job_id = replaceable.id
      and (replaceable.also_started or job_run.fence = 0 or (job_run.ahead and job_run.attempt = 0))
    for no key update
  ) as job_run
),
judged as materialized (
  select
    locked.*, seen.at, run.stage, run.attempt, run.started_at, run.run_at, run.fence, run.worker, run.queue, run.type,
    run.concurrency_key, (select moment.placed_at from moment),
    case
      when not locked.replaceable then
        case when request.key_mode = 'throttle-slot' or locked.key_expires_at <= seen.at then 'free' end
      when run.stage in ('new', 'behind') then
        case
          when request.key_mode = 'dedupe' or request.follow_up or locked.key_expires_at > seen.at then 'replaced'
          when request.key_mode = 'debounce' then 'window_elapsed_pending'
          else 'free'
        end
      when request.key_mode = 'debounce' and not request.follow_up and locked.key_expires_at > seen.at
        then 'not_pending'
      when request.key_mode <> 'dedupe' then 'free'
      when run.job_id is not null then
        case when request.follow_up or run.state = 'running' then 'free' else 'replaced' end
      when not request.follow_up
        and locked.key_expires_at is null
        and coalesce(job_outcome.keep_until, job_outcome.finished_at + make_interval(
          secs => case job_outcome.state
            when 'succeeded' then cast(:succeeded_ms as bigint)
            when 'failed' then cast(:failed_ms as bigint)
            else cast(:cancelled_ms as bigint)
          end / 1000.0
        )) > seen.at
      then 'retained'
      when job_outcome.job_id is not null then 'free'
    end as decision,
    case
      when run.stage = 'started' and (request.follow_up or locked.forced) then 'followed'
      when run.stage = 'retried' and (request.follow_up or locked.forced) then 'superseded'
      when run.state = 'running' and request.key_mode = 'dedupe' then 'superseded'
    end as fate
  from locked
  join request on request.ord = locked.ord
  left join run on run.job_id = locked.id
  left join workhorse.job_outcome on job_outcome.job_id = locked.id and request.key_mode = 'dedupe'
  cross join lateral (select workhorse.clock() as at, locked.id, run.job_id) as seen
),
replaced_run as (
  update workhorse.job_run
  set queue = request.queue,
      type = request.type,
      priority = request.priority,
      concurrency_key = request.concurrency_key,
      run_at = case when kept.time then least(judged.run_at, next_run.at) else next_run.at end,
      placed_at = case
        when kept.time and kept.key then greatest(job_run.placed_at, least(judged.run_at, judged.at))
        else judged.placed_at
      end,
      place_id = case when kept.time and kept.key then job_run.place_id else request.id end,
      state = case
        when judged.stage = 'behind' then 'waiting'
        when next_run.at > judged.at then 'scheduled'
        else 'ready'
      end,
      -- in another ordered queue, or under another key, it has not started
      holds_key = job_run.holds_key and kept.key,
      -- the version that this statement began with may still be running, and is checked as well
      worker = null,
      started_at = null,
      lease_until = null
  from judged
  join request on request.ord = judged.ord
  cross join lateral (
    select case
      when request.key_mode = 'debounce-slot' then judged.key_expires_at
      when request.key_mode = 'dedupe' then coalesce(
        request.run_at,
        judged.placed_at + make_interval(secs => cast(cast(request.options as jsonb) ->> 'delay' as bigint) / 1000.0),
        judged.placed_at
      )
      when request.preserve or judged.key_expires_at <= judged.at then judged.run_at
      else greatest(
        judged.at,
        least(
          judged.at + make_interval(secs => request.key_window_ms / 1000.0),
          judged.created_at + make_interval(secs => request.max_delay_ms / 1000.0)
        )
      )
    end as at
  ) as next_run
  cross join lateral (
    select
      next_run.at = judged.run_at or greatest(judged.run_at, next_run.at) <= judged.at as time,
      (judged.queue, judged.concurrency_key) is not distinct from (request.queue, request.concurrency_key) as key
  ) as kept
  where job_run.job_id = judged.id
    and judged.decision = 'replaced'
  returning
    judged.ord, job_run.job_id, job_run.run_at, greatest(job_run.run_at, job_run.placed_at) as due_at, job_run.place_id,
    kept.key and judged.stage in ('started', 'retried') as keeps_place,
    case when judged.stage <> 'behind' then extract(epoch from job_run.run_at - judged.at) * 1000 end as delay_ms
),
replaced_job as (
  update workhorse.job
  set queue = request.queue,
      type = request.type,
      payload = cast(request.payload as jsonb),
      priority = request.priority,
      concurrency_key = request.concurrency_key,
      run_at = request.run_at,
      tags = cast(request.tags as text[]),
      -- the new payload runs at least once, whatever the attempts made before
      options = cast(request.options as jsonb) || case
        when cast(cast(request.options as jsonb) ->> 'maxAttempts' as integer) <= judged.attempt
        then jsonb_build_object('maxAttempts', cast(judged.attempt + 1 as text))
        else '{}'
      end || case
        -- The handler's own limit is unknown here. A suspended job continues its current attempt.
        when judged.attempt > 0 then jsonb_build_object(
          'minAttempts', cast(judged.attempt + case when judged.stage = 'started' then 0 else 1 end as text)
        )
        else '{}'
      end,
      trace_context = cast(request.trace_context as jsonb),
      due_at = case when replaced_run.keeps_place then workhorse.first_due_at(job) else replaced_run.due_at end,
      place_id = case when replaced_run.keeps_place then job.place_id else replaced_run.place_id end,
      key_exclusive = request.follow_up,
      key_fingerprint = request.key_fingerprint,
      key_window_ms = request.key_window_ms,
      key_expires_at = case when request.key_mode = 'debounce' then replaced_run.run_at else job.key_expires_at end,
      replacements = job.replacements + 1,
      replaced_at = judged.at
  from replaced_run
  join judged on judged.ord = replaced_run.ord
  join request on request.ord = replaced_run.ord
  where job.id = replaced_run.job_id
),
retained_job as (
  update workhorse.job
  set payload = cast(request.payload as jsonb),
      replacements = job.replacements + 1,
      replaced_at = judged.at
  from judged
  join request on request.ord = judged.ord
  where job.id = judged.id
    and judged.decision = 'retained'
),
superseded_run as (
  delete from workhorse.job_run
  using judged
  where job_run.job_id = judged.id
    and judged.fate = 'superseded'
),
superseded_handler as (
  insert into workhorse.lingering_handler (job_id, fence, worker, queue, type, concurrency_key, key_hash, cause, since)
  select
    judged.id, judged.fence, judged.worker, judged.queue, judged.type, judged.concurrency_key, judged.key_hash,
    'superseded', judged.at
  from judged
  where judged.fate = 'superseded'
    and judged.worker is not null
),
superseded_outcome as (
  insert into workhorse.job_outcome (job_id, state, attempt, error, started_at, finished_at)
  select
    judged.id, 'superseded', judged.attempt,
    jsonb_build_object('type', 'superseded', 'message', 'superseded by reinvoke'), judged.started_at, judged.at
  from judged
  where judged.fate = 'superseded'
),
superseded_event as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select
    judged.id, judged.at, 'superseded', judged.attempt,
    jsonb_build_object('message', 'superseded by reinvoke', 'as', request.id)
  from judged
  join request on request.ord = judged.ord
  where judged.fate = 'superseded'
),
superseded_children as (
  insert into workhorse.follow_up (job_id, kind)
  select judged.id, 'cancel-children'
  from judged
  where judged.fate = 'superseded'
),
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
    trace_context, key_exclusive, due_at
  )
  select
    request.id, request.queue, request.type, cast(request.payload as jsonb), request.priority,
    request.concurrency_key, request.run_at, cast(request.tags as text[]),
    cast(request.options as jsonb), freed.at,
    request.key_hash, request.key_mode, request.key_scope, request.key_preview, request.key_length,
    request.key_fingerprint, request.key_window_ms,
    coalesce(workhorse.slot_end(freed.at, request.slot_ms), freed.at + make_interval(secs => request.hold_ms / 1000.0)),
    cast(request.trace_context as jsonb), request.follow_up,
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
select
  decided.outcome, coalesce(accepted.id, held.id) as job_id, held.key_fingerprint,
  case when judged.fate = 'superseded' then judged.id end as superseded_id,
  coalesce(replaced_run.delay_ms, extract(epoch from started.run_at - accepted.created_at) * 1000) as delay_ms,
  case
    when decided.outcome in ('not_pending', 'window_elapsed_pending', 'incompatible_key_mode', 'retained')
    then (select job.payload <> cast(request.payload as jsonb) from workhorse.job where job.id = held.id)
  end as payload_differs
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
    else held.answer
  end as outcome
) as decided
order by request.ord

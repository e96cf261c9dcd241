-- Finds the holder of each request's key, and decides the request. Expects request and moment.
-- Defines held, whose answer is set if no lock is needed, and judged, with the others. decision tells what becomes of
-- the request ('free' gives it a new job), and fate what becomes of a holder that has started.
-- Locks the holders that may change, then their runs, and reads the clock again. It does not lock the run of a started
-- job that a debounced request leaves alone, because its worker would have to wait.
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
    job.retry_fence, job.options -> 'erased' is not null as erased,
    -- An operator made this debounced job run, so the next request follows it even without follow-up.
    job.key_mode in ('debounce', 'debounce-slot') and job.key_expires_at <= workhorse.clock() and (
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
    job_run.job_id, job_run.state, job_run.run_at, job_run.attempt, job_run.fence, job_run.worker,
    job_run.queue, job_run.type, job_run.concurrency_key,
    case
      when job_run.after_id is not null then 'behind'
      when job_run.state in ('running', 'waiting') or job_run.suspended then 'started'
      -- a released attempt is not counted, but may have stored steps
      when job_run.attempt > 0
        or replaceable.retry_fence is not null
        or (replaceable.forced and job_run.fence > 0 and not job_run.ahead)
        or (select true from workhorse.checkpoint where checkpoint.job_id = job_run.job_id limit 1)
        or (job_run.fence > 0 and (select true from workhorse.postponement(job_run.job_id)))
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
    locked.*, seen.at, run.stage, run.attempt, run.run_at, run.fence, run.worker, run.queue, run.type,
    run.concurrency_key, (select moment.placed_at from moment),
    -- The debounce windows of a batch open together, which keeps the order of its list. After a wait they open now.
    coalesce(
      (
        select moment.placed_at from moment
        where request.key_mode = 'debounce'
          and seen.at < moment.placed_at + cast(:wait_ms as bigint) * interval '1 millisecond'
      ),
      seen.at
    ) as opens_at,
    case
      -- An erased job answers every request while it holds its key, since none can be told from a redelivery.
      when locked.erased and locked.key_expires_at > seen.at then
        case request.key_mode
          when 'debounce' then 'not_pending'
          when 'throttle-slot' then 'throttled'
          else 'retained'
        end
      when not locked.replaceable then
        case when request.key_mode = 'throttle-slot' or locked.key_expires_at <= seen.at then 'free' end
      when run.stage in ('new', 'behind') then
        case
          when request.key_mode = 'dedupe' or request.follow_up or locked.key_expires_at > seen.at then 'replaced'
          when request.key_mode = 'debounce' then 'window_elapsed_pending'
          when run.stage = 'behind' then 'replaced'
          else 'free'
        end
      when request.key_mode = 'debounce' and not request.follow_up and locked.key_expires_at > seen.at
        then 'not_pending'
      when request.key_mode <> 'dedupe' then 'free'
      when run.job_id is not null then
        case when request.follow_up or run.state = 'running' then 'free' else 'replaced' end
      when (not request.follow_up or locked.erased)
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

-- Gives waiting jobs the new request, and retained ones its payload. A due job that is replaced by a due one keeps its
-- place. replace-waiting.sql must do the same for the jobs that it handles.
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

-- Replaces the job that holds one key, if it has never been claimed and its window is still open: the fast form of
-- decide-held/replace.part.sql. Returns no row in any other case, which decide-held.sql then decides.
-- Locks the job, then reads the clock, then locks the run. Indexes: job_key_hash_uq, job_run_pk, job_pk.
-- As a subquery, a plan made for a small table would look for the holder once for each run.
with holder as materialized (
  select
    seen.id, seen.at,
    -- null keeps the job's time
    case
      when seen.key_mode = 'dedupe' then coalesce(
        cast(:run_at as timestamptz), seen.at + cast(:delay_ms as bigint) * interval '1 millisecond', seen.at
      )
      when seen.key_mode = 'debounce-slot' then seen.key_expires_at
      when not :preserve then greatest(seen.at, least(
        seen.at + cast(:key_window_ms as bigint) * interval '1 millisecond',
        seen.created_at + cast(:max_delay_ms as bigint) * interval '1 millisecond'
      ))
    end as next_at
  from (
    select locked.*, workhorse.clock() as at
    from (
      select job.id, job.key_mode, job.created_at, job.key_expires_at
      from workhorse.job
      where job.key_hash = :key_hash
        and job.key_mode = :key_mode
        and job.redrive_of is null
        and (cast(:most_wait as text) is null or set_config('lock_timeout', :most_wait, true) is not null)
      limit 1
      for no key update
    ) as locked
    offset 0
  ) as seen
  where seen.key_mode = 'dedupe' or seen.key_expires_at > seen.at
),
replaced as (
  update workhorse.job_run
  set queue = :queue,
      type = :type,
      priority = :priority,
      concurrency_key = :concurrency_key,
      (run_at, placed_at, place_id, state) = (
        select
          case when kept.time then least(job_run.run_at, holder.next_at) else holder.next_at end,
          case
            when kept.time and kept.key then greatest(job_run.placed_at, least(job_run.run_at, holder.at))
            else holder.at
          end,
          case when kept.time and kept.key then job_run.place_id else :id end,
          case
            when job_run.after_id is not null then 'waiting'
            when coalesce(holder.next_at, job_run.run_at) > holder.at then 'scheduled'
            else 'ready'
          end
        from (
          select
            (holder.next_at = job_run.run_at) is not false
              or greatest(job_run.run_at, holder.next_at) <= holder.at as time,
            job_run.queue = :queue and job_run.concurrency_key is not distinct from :concurrency_key as key
          offset 0
        ) as kept
      )
  from holder
  where job_run.job_id = holder.id
    -- with = 0, a plan for an empty table expects one row and reads the table
    and job_run.fence < 1
  returning job_run.job_id, job_run.run_at, job_run.placed_at, job_run.place_id, job_run.after_id, holder.at
)
update workhorse.job
set queue = :queue,
    type = :type,
    payload = cast(:payload as jsonb),
    priority = :priority,
    concurrency_key = :concurrency_key,
    run_at = cast(:run_at as timestamptz),
    tags = cast(:tags as text[]),
    options = cast(:options as jsonb),
    trace_context = cast(:trace_context as jsonb),
    due_at = greatest(replaced.run_at, replaced.placed_at),
    place_id = replaced.place_id,
    key_exclusive = :follow_up,
    key_fingerprint = :key_fingerprint,
    key_window_ms = :key_window_ms,
    key_expires_at = case when job.key_mode = 'debounce' then replaced.run_at else job.key_expires_at end,
    replacements = job.replacements + 1,
    replaced_at = replaced.at
from replaced
where job.id = replaced.job_id
returning
  job.id,
  case when replaced.after_id is null then date_part('epoch', replaced.run_at - replaced.at) * 1000 end as delay_ms

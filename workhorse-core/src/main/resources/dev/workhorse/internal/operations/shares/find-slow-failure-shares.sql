-- Finds the given queues whose slots are mostly taken by attempts that fail after :min_duration_ms or more, and who has
-- the most of those failures. A failure counts for twice its duration, so that it lasts until the next attempt in its
-- slot has failed, but does not hide a hang for long. Paused jobs do not count.
-- It samples the latest :max_jobs dead letters, and as many retrying jobs of each queue, whose due time is closest.
-- Locks: none.
-- Indexes: job_run_setback_idx, job_run_running_idx, job_outcome_pending_idx, job_pk, job_event_pk, job_outcome_pk,
-- part_pause_end_idx.
with moment as materialized (
  select workhorse.clock() as at
),
candidate as materialized (
  select job_id, queue, type, concurrency_key
  from (
    select run.*, row_number() over (partition by queue order by greatest(run_at - at, at - run_at)) as place
    from (
      \ir ../query/retrying-runs.part.sql
    ) as run
    cross join moment
    where queue = any (cast(:queues as text[])) and isfinite(run_at)
  ) as ranked
  where place <= :max_jobs
  union all
  select job.*
  from (
    select job_id
    from (
      \ir ../query/latest-letters.part.sql
    ) as latest
    limit :max_jobs
  ) as letter
  cross join lateral (
    select id, queue, type, concurrency_key from workhorse.job where id = letter.job_id limit 1
  ) as job
  where job.queue = any (cast(:queues as text[]))
),
slow as materialized (
  select run.queue as subject, run.*, failure.node, true as capped
  from candidate as run
  cross join moment
  cross join lateral (
    select
      at, details ->> 'node' as node,
      -- The start of a dead letter's last attempt is stored only in its outcome.
      at - coalesce(
        cast(details ->> 'startedAt' as timestamptz),
        (select started_at from workhorse.job_outcome where job_outcome.job_id = run.job_id)
      ) as took
    from workhorse.job_event
    where job_event.job_id = run.job_id and kind = 'attempt-failed'
    order by id desc
    limit 1
  ) as failure
  where failure.took >= :min_duration_ms * interval '1 millisecond' and failure.at + 2 * failure.took > moment.at
    and not
      \ir ../../worker/pause/job-is-paused.part.sql
),
sample as (
  select *
  from slow
  where queue = any (array(
    select queue
    from slow as failure
    group by queue
    having count(*) > 1 and 2 * count(*) >= (
      select count(*)
      from (select from workhorse.job_run where queue = failure.queue and state = 'running' limit :max_jobs) as run
    )
  ))
)
\ir largest-shares.part.sql

-- Advances recurring jobs to their next planned times, after the caller has created or skipped the runs (occurrences)
-- that were due. :outcomes says what happened to each, and is null if no occurrence was due after all. A recurring job
-- whose next time cannot be computed is paused.
-- A new occurrence replaces (supersedes) the previous one (:waiting_ids) if that has not started or is waiting for a
-- retry. If the previous one was already due, the new one inherits its position in the queue.
-- unsuccessful_since keeps the planned time of the first unsuccessful occurrence, until a later one succeeds. If
-- overlap is allowed, an occurrence counts as unsuccessful only once it has ended.
-- Locks: the caller has locked the recurring jobs and the jobs to supersede, with take-due.sql.
-- Indexes: recurring_job_pk, job_outcome_pk, job_run_pk, job_pk.
with moved as materialized (
  select
    given.*, workhorse.clock() as at,
    (select recurring_job.ctid from workhorse.recurring_job where recurring_job.name = given.name) as row_id
  from unnest(
    cast(:names as text[]), cast(:next_at as timestamptz[]), cast(:planned as timestamptz[]),
    cast(:job_ids as uuid[]), cast(:waiting_ids as uuid[]), cast(:outcomes as text[]),
    cast(:ended_at as timestamptz[])
  ) as given (name, next_at, planned, job_id, waiting_id, outcome, ended_at)
),
superseded as materialized (
  select
    run.*, moved.job_id as newer_id, moved.at,
    (select job.ctid from workhorse.job where job.id = moved.waiting_id) as job_row_id,
    (select job.ctid from workhorse.job where job.id = moved.job_id) as newer_job_row_id,
    (select job_run.ctid from workhorse.job_run where job_run.job_id = moved.job_id) as newer_row_id
  from moved
  cross join lateral (
    select job_run.ctid as row_id, * from workhorse.job_run where job_run.job_id = moved.waiting_id limit 1
  ) as run
  where moved.job_id is not null
),
ending as (
  select
    superseded.row_id, 'superseded' as state, superseded.at, superseded.newer_id, 'the next occurrence' as superseded_by
  from superseded
),
\ir ../state/end.part.sql,
taken_over as (
  update workhorse.job
  set newer_id = superseded.newer_id
  from superseded
  where job.ctid = superseded.job_row_id
),
inherited as (
  update workhorse.job_run
  set run_at = least(job_run.run_at, superseded.run_at),
      placed_at = greatest(superseded.run_at, superseded.placed_at),
      place_id = coalesce(superseded.place_id, superseded.job_id)
  from superseded
  where job_run.ctid = superseded.newer_row_id
    and superseded.run_at <= superseded.at
    and (job_run.queue, job_run.concurrency_key) is not distinct from (superseded.queue, superseded.concurrency_key)
  returning superseded.newer_job_row_id, job_run.placed_at, job_run.place_id
),
remembered as (
  update workhorse.job
  set due_at = inherited.placed_at,
      place_id = inherited.place_id
  from inherited
  where job.ctid = inherited.newer_job_row_id
)
update workhorse.recurring_job
set next_at = case when recurring_job.paused is null then moved.next_at end,
    paused = case
      when recurring_job.paused is null and moved.outcome = 'BROKEN'
      then jsonb_build_object(
        'by', 'workhorse', 'reason', 'its next run time cannot be computed; see the log', 'at', moved.at
      )
      else recurring_job.paused
    end,
    run_now = null,
    last_at = case when moved.job_id is null then recurring_job.last_at else moved.planned end,
    last_job_id = coalesce(moved.job_id, recurring_job.last_job_id),
    last_ended_at = moved.ended_at,
    skipped = recurring_job.skipped + case when moved.outcome = 'SKIPPED' then 1 else 0 end,
    skipped_at = case when moved.outcome = 'SKIPPED' then moved.planned else recurring_job.skipped_at end,
    unsuccessful_since = case
      when moved.outcome is null then recurring_job.unsuccessful_since
      when recurring_job.last_job_id is null
        or (select job_outcome.state from workhorse.job_outcome where job_outcome.job_id = recurring_job.last_job_id)
          = 'succeeded'
      then null
      when recurring_job.overlap
        and (select true from workhorse.job_run where job_run.job_id = recurring_job.last_job_id) is not null
      then recurring_job.unsuccessful_since
      else coalesce(recurring_job.unsuccessful_since, recurring_job.last_at)
    end
from moved
where recurring_job.ctid = moved.row_id

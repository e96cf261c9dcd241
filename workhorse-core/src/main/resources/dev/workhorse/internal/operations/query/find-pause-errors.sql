-- Finds the latest error in each of the given paused queues, to show why the queue may have been paused. It searches in
-- this order:
-- - the jobs that the pause refers to: the job whose handler requested the pause, and the trial jobs that the circuit
--   breaker has let through;
-- - if none of those has an error, the first :max_scanned retrying jobs. For the latest :max_pauses such queues, it
--   also searches the :max_letters dead letters just before the pause began, up to an hour back, and as many just
--   after.
-- Every job returned is a dead letter or still has its error (see the function current_error), so an operator can find
-- the job by searching for that error.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_outcome_pk, job_event_pk, job_run_setback_idx, job_outcome_open_idx; it scans
-- queue_control, which is small.
with paused as materialized (
  select queue, paused_at, source, reason, probed
  from workhorse.queue_control
  where queue = any (cast(:queues as text[]))
),
named as materialized (
  select paused.queue, latest.*
  from paused
  cross join lateral (
    select candidate.job_id, error.*
    from unnest(
      array_prepend(
        case
          when paused.source = 'handler'
          then cast(substring(paused.reason from '^requested by job ([0-9a-f-]{36})$') as uuid)
        end,
        paused.probed
      )
    ) as candidate (job_id)
    cross join lateral (
      \ir last-error.part.sql
    ) as error
    where (select job.queue = paused.queue from workhorse.job where job.id = candidate.job_id)
    order by error.event_id desc
    limit 1
  ) as latest
),
unexplained as materialized (
  select queue, paused_at from paused where queue not in (select named.queue from named)
),
candidate as materialized (
  select run.queue, run.job_id
  from (
    select queue, job_id
    from workhorse.job_run
    where exists (select from unexplained) and
      \ir may-retry.part.sql
    order by run_at
    limit :max_scanned
  ) as run
  where run.queue in (select unexplained.queue from unexplained)
  union all
  select unexplained.queue, letter.job_id
  from (select * from unexplained order by paused_at desc limit :max_pauses) as unexplained
  cross join lateral (
    (
      select job_id
      from workhorse.job_outcome
      where state = 'failed' and not dismissed
        and finished_at > unexplained.paused_at - interval '1 hour' and finished_at <= unexplained.paused_at
      order by finished_at desc
      limit :max_letters
    )
    union all
    (
      select job_id
      from workhorse.job_outcome
      where state = 'failed' and not dismissed and finished_at > unexplained.paused_at
      order by finished_at
      limit :max_letters
    )
  ) as letter
  where (select job.queue = unexplained.queue from workhorse.job where job.id = letter.job_id)
),
found as (
  select * from named
  union all
  (
    select distinct on (candidate.queue) candidate.queue, candidate.job_id, error.*
    from candidate
    cross join lateral (
      \ir last-error.part.sql
    ) as error
    order by candidate.queue, error.event_id desc
  )
)
select
  found.queue, found.job_id, found.dead_letter, entry.at,
  (select job.type from workhorse.job where job.id = found.job_id) as type,
  -- Postponements stored under schema version 3 have no exception class.
  coalesce(entry.details ->> 'type', 'postponed') as error_type, workhorse.error_cause(entry.details) as cause,
  entry.details ->> 'message' as error_message
from found
cross join lateral (
  select job_event.at, job_event.details
  from workhorse.job_event
  where job_event.job_id = found.job_id and job_event.id = found.event_id
  limit 1
) as entry

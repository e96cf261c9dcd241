-- Lists pairs of a waiting job (waiter_id) and a job that it waits for (job_id), from which the list of workflows is
-- built. A job waits for its prerequisites, its children, or, as the callback of a group of jobs, for the group's
-- members. A dead letter counts as waiting for a job if the two would be retried together.
-- Not every awaited job is listed, only: the prerequisite whose end will cause the waiting job to be checked again, the
-- first :max_awaited jobs that are not known to have ended, and the awaited dead letters and retrying jobs.
-- Each scan stops at :max_scanned rows, and the result at :max_rows. One extra row with a null waiter_id says, in the
-- column capped, whether any of these limits was reached.
-- Locks: none.
-- Indexes: job_run_after_uq, job_run_scheduled_idx, job_run_setback_idx, job_outcome_pending_idx, job_waiter_pk,
-- job_link_pk, job_link_job_idx, job_wait_pk, job_pk, job_newer_idx, job_run_pk, job_outcome_pk.
with held as materialized (
  select job_id, after_id, schedule
  from workhorse.job_run
  where after_id is not null
  order by after_id
  limit :max_scanned
),
-- The descending order puts suspended jobs without a timeout first, because their run_at is furthest in the future.
not_due as materialized (
  select job_id, fence, state
  from workhorse.job_run
  where state in ('scheduled', 'waiting') and after_id is null
  order by run_at desc
  limit :max_scanned
),
-- Scheduled jobs are in the same index, and may use up that scan. In that case, also look for waiting parents in
-- job_wait, although it has the rows of finished jobs too.
recent_wait as materialized (
  select job_id
  from workhorse.job_wait
  where (select count(*) from not_due) = :max_scanned
  order by job_id desc
  limit :max_scanned
),
suspended as (
  select job_id, fence, state from not_due
  union
  select run.*
  from (select distinct job_id from recent_wait) as wait
  cross join lateral (select job_id, fence, state from workhorse.job_run where job_id = wait.job_id limit 1) as run
),
letter as materialized (
  \ir latest-letters.part.sql
),
retrying as materialized (
  \ir retrying-runs.part.sql
),
troubled as (
  \ir troubled-waits.part.sql
),
wait as (
  select job_id, waiter_id from troubled
  union all
  select awaited.job_id, held.job_id
  from held
  cross join lateral (select * from workhorse.job_waiter where job_waiter.job_id = held.job_id limit 1) as waiter
  cross join lateral (
    select link.job_id
    from workhorse.links_of(held.job_id) as link
    where link.place between waiter.checked + 1 and waiter.checked + :max_awaited
    union all
    select waiter.watched_id where waiter.watched_id is not null and not waiter.blocked
    union all
    -- Always list the dependent itself, because all its prerequisites may have ended since its last check.
    select held.job_id
  ) as awaited
  where held.after_id = held.job_id and held.schedule is null
  union all
  select awaited.child_id, suspended.job_id
  from suspended
  cross join lateral (
    select wait.child_id, wait.fence
    from workhorse.job_wait as wait
    where wait.job_id = suspended.job_id
      and wait.name >= (
        select coalesce(check_from, name) from workhorse.job_wait where job_id = suspended.job_id order by name limit 1
      )
    order by wait.name
    limit :max_awaited
  ) as awaited
  where suspended.state = 'waiting' and awaited.fence = suspended.fence and awaited.child_id is not null
),
listed as materialized (
  select * from wait limit :max_rows
)
\ir listed-waits.part.sql
union all
select
  null, null,
  (select count(*) from listed) = :max_rows or :max_scanned in (
    (select count(*) from held), (select count(*) from recent_wait), (select count(*) from letter),
    (select count(*) from retrying)
  ),
  null, null, null

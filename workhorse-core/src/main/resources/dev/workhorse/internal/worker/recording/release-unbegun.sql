-- Puts claimed jobs whose handlers have not started back into their queue. The jobs keep their positions, and the claim
-- does not count as an attempt. Returns each job's pending cancellation or purge request, if any, which the caller
-- carries out in the same transaction.
-- Locks: each job_run row, then the job if there is such a request; skips locked ones.
-- Indexes: job_run_pk, job_pk.
with moment as materialized (
  select workhorse.clock() as at
),
held as materialized (
  select run.*
  from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
  cross join lateral (
    select job_run.ctid as row_id, job_run.run_at, job_run.attempt, job_run.cancel_request, job_run.purge_request
    \ir ../leased-run.part.sql
    for no key update skip locked
  ) as run
  where coalesce(run.cancel_request, run.purge_request) is null
    or (select true from workhorse.job where job.id = given.job_id for update skip locked)
),
putting_back as (
  select held.*, 'unbegun' as reason from held
),
released as (
  \ir ../../state/put-back.part.sql,
      cancel_request = null,
      purge_request = null
  from putting_back
  where job_run.ctid = putting_back.row_id
  returning job_run.job_id, job_run.fence, putting_back.attempt, putting_back.cancel_request, putting_back.purge_request
),
event as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select
    released.job_id, (select moment.at from moment), 'attempt-released', released.attempt, '{"unbegun": true}'
  from released
  where released.cancel_request is null
)
select job_id, fence, cancel_request, purge_request from released

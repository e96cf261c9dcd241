-- Gives ready jobs to a worker, with a lease and a new fence. Continuing a suspended attempt counts as no new attempt.
-- A claim ahead of free slots names :ahead_types. It leaves out jobs that have only one attempt or whose node has died.
-- A job whose node has died is marked as ahead by any claim, because it may have to wait for its turn (CrashTurns).
--
-- Expects claiming (row_id, job_id, at, ordered), with one row for each run, which the statement has locked. A run
-- that changed after the statement began is left for the next claim. at is the time of the claim. ordered tells whether
-- a job holds its concurrency key until it ends; null changes nothing.
-- Returns what a worker needs to begin. A payload above :longest_payload is null, and is read when the attempt begins.
-- standalone means that no other job or request is known to depend on when the job ends.
-- The statement may continue with further columns to return.
update workhorse.job_run
set state = 'running',
    attempt = job_run.attempt + case when job_run.suspended then 0 else 1 end,
    fence = greatest(
      job_run.fence + 1,
      \ir fence-at.part.sql
    ),
    ahead = cast(:ahead_types as text[]) is not null or job_run.crashes > 0,
    holds_key = case
      when claiming.ordered is null then job_run.holds_key
      else claiming.ordered and job_run.concurrency_key is not null
    end,
    purge_request = null,
    worker = :worker,
    started_at = claiming.at,
    lease_until = claiming.at + cast(:lease_ms as bigint) * interval '1 millisecond'
from claiming
cross join lateral (
  select
    job.parent_id, job.depth, job.options, job.event, job.occurrence, job.trace_context, job.key_mode,
    case when pg_column_size(job.payload) <= :longest_payload then cast(job.payload as text) end as payload
  from workhorse.job
  where job.id = claiming.job_id
  limit 1
) as job
where job_run.ctid = claiming.row_id
  and (
    cast(:ahead_types as text[]) is null
    or (job_run.crashes = 0 and job_run.type = any (:ahead_types) and job.options ->> 'maxAttempts' <> '1')
  )
returning
  job_run.job_id, job_run.type, job_run.attempt, job_run.fence, job_run.suspended, job_run.crashes,
  -job_run.priority as rank, job_run.run_at, job_run.started_at,
  job.parent_id, job.depth, job.options, job.event, job.occurrence, job.trace_context,
  case when octet_length(job.payload) <= :longest_payload then job.payload end as payload,
  not job_run.watched and job_run.next_id is null and job.parent_id is null and job.occurrence is null
    and coalesce(job.key_mode, 'idempotency') = 'idempotency' as standalone

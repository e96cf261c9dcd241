-- Redrives dead letters: creates a new job with the same content for each, without the deadline, and records which job
-- redrives which. The new job keeps the original due time if that is in the future. Returns one row per given job, in
-- the given order.
-- No job is created if the same request has already redriven the dead letter, or if another job now has its key or has
-- replaced a failed ancestor (a parent job, at any depth). With :in_bulk, dead letters that were already redriven or
-- dismissed are skipped too. For a job that a newer job has replaced, the statement only returns that newer job.
-- Locks: the caller has locked the jobs and their ancestors. Waits for an open transaction with the same request.
-- Indexes: job_pk, job_outcome_pk, job_redrive_request_uq, job_event_pk, job_failure_pk.
with moment as materialized (
  select workhorse.clock() as at
),
letter as materialized (
  select
    given.*, held.id as held_id, held.redrive_of as held_for, dead.successor_id,
    dead.obstacle, held.id is null and dead.successor_id is null and dead.obstacle is null and dead.open as wanted
  from unnest(cast(:ids as uuid[]), cast(:new_ids as uuid[]), cast(:requests as bytea[]))
    with ordinality as given (id, new_id, request, ord)
  left join lateral (
    select job.id, job.redrive_of from workhorse.job where job.redrive_request = given.request limit 1
  ) as held on true
  left join lateral (
    select
      workhorse.stand_in(
        case when :in_bulk then workhorse.successor(job.id) else workhorse.replaced_by(job.id) end
      ) as successor_id,
      workhorse.recovery_obstacle(job.id, :in_bulk) as obstacle,
      outcome.state = 'failed' and not (:in_bulk and outcome.dismissed) as open
    from workhorse.job
    cross join lateral (select state, dismissed from workhorse.job_outcome where job_id = job.id limit 1) as outcome
    where job.id = given.id
      and outcome.state in ('failed', 'superseded')
    limit 1
  ) as dead on true
),
new_job as (
  select
    letter.new_id as id, dead.queue, dead.type, dead.payload, dead.priority, dead.concurrency_key, dead.tags,
    dead.options - array['deadline', 'passedDeadline', 'delay', 'minAttempts', 'started'] as options,
    moment.at as created_at,
    case when dead.first_due_at > moment.at then dead.first_due_at end as run_at, dead.id as redrive_of,
    letter.request as redrive_request, dead.trace_context, dead.event, dead.occurrence
  from letter
  cross join moment
  cross join lateral (
    select job.*, workhorse.first_due_at(job) as first_due_at from workhorse.job where job.id = letter.id limit 1
  ) as dead
  where letter.wanted
),
accepted as (
  \ir ../../state/insert-job.part.sql
  on conflict (redrive_request) where redrive_request is not null do nothing
  returning id, queue, type, priority, concurrency_key, run_at, created_at as at, redrive_of, occurrence,
    cast(options ->> 'failureOf' as uuid) as failure_of
),
new_run as (
  select
    accepted.*,
    -- With a fence above 0, a debounced job counts as started, so the next request with its key supersedes it.
    (select case when key_mode like '%debounce%' then 1 else 0 end from workhorse.job where id = accepted.redrive_of)
      as fence
  from accepted
),
run as (
  \ir ../../state/insert-run.part.sql
),
handled as (
  select accepted.redrive_of as id from accepted
),
\ir touch-jobs.part.sql,
-- If the dead letter ran a failure handler, job_failure must now point to the new job.
failure as (
  update workhorse.job_failure
  set failure_job_id = accepted.id
  from accepted
  where job_failure.job_id = accepted.failure_of
    and job_failure.job_id = any (array(select failure_of from accepted where failure_of is not null))
),
event as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select accepted.redrive_of, accepted.at, 'redriven', cast(:details as jsonb) || jsonb_build_object('as', accepted.id)
  from accepted
)
select
  letter.id, coalesce(created.id, letter.held_id) as job_id, created.queue, created.occurrence is not null as recurs,
  coalesce(letter.held_for, letter.id) as redrive_of, letter.wanted, letter.successor_id, letter.obstacle
from letter
-- PostgreSQL never runs a full join as a nested loop, which would be slow for many rows.
full join accepted as created on created.id = letter.new_id
order by letter.ord

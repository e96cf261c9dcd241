-- Runs a dead letter again as a new job without a deadline, and links the two. The new job replaces the old one as the
-- last job of its schedule. Creates nothing if this request has already done so, or if another job has taken over the
-- key or the work of a failed ancestor. With :once, as in a bulk action, it also skips a dead letter that was redriven
-- or dismissed. For a superseded job it only returns the newer one.
-- Locks: the caller has locked the job and its ancestors. Waits for an open transaction with the same request.
-- Indexes: job_pk, job_redrive_request_uq, job_event_pk, recurring_job_pk.
with moment as materialized (
  select workhorse.clock() as at
),
dead as materialized (
  select
    job.*, job_outcome.dismissed,
    coalesce(job.newer_id, workhorse.successor(workhorse.served_parent(job.parent_id, job.redrive_of))) as successor_id,
    workhorse.recovery_obstacle(job.id, false) as obstacle
  from workhorse.job
  join workhorse.job_outcome on job_outcome.job_id = job.id
  where job.id = :id
    and (job_outcome.state = 'failed' or (job_outcome.state = 'superseded' and job.newer_id is not null))
),
held as materialized (
  select job.id, job.redrive_of
  from workhorse.job
  where job.redrive_request = :request
),
new_job as (
  select
    cast(:new_id as uuid) as id, dead.queue, dead.type, dead.payload, dead.priority, dead.concurrency_key, dead.tags,
    dead.options - array['deadline', 'passedDeadline', 'delay', 'minAttempts'] as options, moment.at as created_at,
    dead.id as redrive_of, cast(:request as bytea) as redrive_request, dead.trace_context, dead.event, dead.occurrence
  from dead
  cross join moment
  where dead.successor_id is null
    and dead.obstacle is null
    and not exists (select from held)
    and not (:once and (dead.dismissed or workhorse.successor(dead.id) is not null))
),
accepted as (
  \ir ../../state/insert-job.part.sql
  on conflict (redrive_request) where redrive_request is not null do nothing
  returning id, queue, type, priority, concurrency_key, created_at as at, redrive_of
),
new_run as (
  select * from accepted
),
run as (
  \ir ../../state/insert-run.part.sql
),
recurring as (
  update workhorse.recurring_job
  set last_job_id = accepted.id
  from accepted
  cross join dead
  where recurring_job.name = dead.occurrence ->> 'name'
    and recurring_job.last_job_id = dead.id
),
event as (
  insert into workhorse.job_event (job_id, at, kind, details)
  select dead.id, moment.at, 'redriven', cast(:details as jsonb) || jsonb_build_object('as', accepted.id)
  from accepted
  cross join dead
  cross join moment
)
select
  coalesce(accepted.id, held.id) as job_id, accepted.queue,
  coalesce(accepted.redrive_of, held.redrive_of) as redrive_of,
  accepted.id is not null and dead.key_hash is not null
    and dead.key_mode not in ('idempotency', 'throttle', 'throttle-slot') as passes_key,
  dead.id is not null as dead, dead.successor_id as newer_id, dead.obstacle
from moment
left join dead on true
left join accepted on true
left join held on true

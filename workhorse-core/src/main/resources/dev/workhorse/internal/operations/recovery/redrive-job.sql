-- Starts a dead letter over as a new job without a deadline, and links the two. Creates nothing if this request has
-- already done so, or if another job has taken its key or the work of a failed ancestor. A bulk action (once) also
-- skips what was redriven or dismissed. The new job replaces the old one as the last job of a schedule. A superseded
-- job is read only to name the newer one. The caller has locked the lineage; waits for an open transaction with the
-- same request. Indexes: job_pk, job_redrive_request_uq, job_event_pk, recurring_job_pk.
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
accepted as (
  insert into workhorse.job (
    id, queue, type, payload, priority, concurrency_key, tags, options, created_at,
    redrive_of, redrive_request, trace_context, event, occurrence
  )
  select
    :new_id, dead.queue, dead.type, dead.payload, dead.priority, dead.concurrency_key, dead.tags,
    dead.options - array['deadline', 'passedDeadline', 'delay', 'minAttempts'], moment.at,
    dead.id, :request, dead.trace_context, dead.event, dead.occurrence
  from dead
  cross join moment
  where dead.successor_id is null
    and dead.obstacle is null
    and not exists (select from held)
    and not (:once and (dead.dismissed or workhorse.successor(dead.id) is not null))
  on conflict (redrive_request) where redrive_request is not null do nothing
  returning id, queue, type, priority, concurrency_key, created_at, redrive_of
),
run as (
  insert into workhorse.job_run (job_id, queue, type, state, priority, concurrency_key, run_at)
  select id, queue, type, 'ready', priority, concurrency_key, created_at
  from accepted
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

-- Ends jobs that give way to a newer one. Deleting the run takes the fence from its handler; the children are left to a
-- follow-up.
superseded_run as (
  delete from workhorse.job_run
  using judged
  where job_run.job_id = judged.id
    and judged.fate = 'superseded'
),
superseded_handler as (
  insert into workhorse.lingering_handler (job_id, fence, worker, queue, type, concurrency_key, key_hash, cause, since)
  select
    judged.id, judged.fence, judged.worker, judged.queue, judged.type, judged.concurrency_key, judged.key_hash,
    'superseded', judged.at
  from judged
  where judged.fate = 'superseded'
    and judged.worker is not null
),
superseded_outcome as (
  insert into workhorse.job_outcome (job_id, state, attempt, error, started_at, finished_at)
  select
    judged.id, 'superseded', judged.attempt,
    jsonb_build_object('type', 'superseded', 'message', 'superseded by reinvoke'), judged.started_at, judged.at
  from judged
  where judged.fate = 'superseded'
),
superseded_event as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select
    judged.id, judged.at, 'superseded', judged.attempt,
    jsonb_build_object('message', 'superseded by reinvoke', 'as', request.id)
  from judged
  join request on request.ord = judged.ord
  where judged.fate = 'superseded'
),
superseded_children as (
  insert into workhorse.follow_up (job_id, kind)
  select judged.id, 'cancel-children'
  from judged
  where judged.fate = 'superseded'
),

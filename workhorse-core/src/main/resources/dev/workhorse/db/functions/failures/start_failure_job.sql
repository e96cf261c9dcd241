-- Creates the failure job of a job that is becoming a dead letter, if its type has a failure handler. Returns its id,
-- or null. It has the payload, queue, priority, concurrency key, tags and trace context of the dead letter.
-- Locks: the caller has locked the run of the failing job.
-- Indexes: failure_handler_pk, job_pk, job_failure_pk, job_origin_pk.
-- A function so that statements which end jobs prepare these inserts only when a job fails.
create function workhorse.start_failure_job(of_job uuid, of_type text, moment timestamptz) returns uuid
language plpgsql
set enable_seqscan = off
as $$
declare
  handler workhorse.failure_handler;
  new_id uuid;
begin
  select * into handler from workhorse.failure_handler where type = of_type;
  if not found then
    return null;
  end if;
  -- A UUID of version 7. Like those that nodes make, it has the real time, so it sorts among them in a test, too.
  new_id := lpad(to_hex(cast(floor(extract(epoch from clock_timestamp()) * 1000) as bigint)), 12, '0')
    || '7fff' || right(cast(gen_random_uuid() as text), 18);
  with new_job as (
    select
      new_id as id, job.queue, handler.failure_type as type, job.payload, job.priority, job.concurrency_key, job.tags,
      job.trace_context, handler.options || jsonb_build_object('failureOf', of_job) as options, moment as created_at
    from workhorse.job
    where job.id = of_job
  ),
  new_run as (
    \ir ../../../internal/state/insert-job.part.sql
    returning id, queue, type, priority, concurrency_key, created_at as at
  )
  \ir ../../../internal/state/insert-run.part.sql
  ;
  -- An erasure must still find the failure job that this one replaces.
  insert into workhorse.job_origin (origin_id, marks, heir_id)
  select job_id, '{}', failure_job_id from workhorse.job_failure where job_id = of_job
  on conflict do nothing;
  insert into workhorse.job_failure (job_id, failure_job_id)
  values (of_job, new_id)
  on conflict (job_id) do update set failure_job_id = excluded.failure_job_id;
  return new_id;
end
$$;

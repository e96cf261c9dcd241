-- Creates the job that runs the failure handler (the "failure job") for a job that is failing permanently. The new job
-- gets the payload, queue, priority, concurrency key, tags and trace context of the failing job. Returns its id, or
-- null if the job type has no failure handler.
-- Locks: the caller has locked the job_run row of the failing job.
-- Indexes: failure_handler_pk, job_pk, job_failure_pk, job_origin_pk.
-- This is a stored function so that statements which end jobs prepare these inserts only when a job fails.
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
  -- A UUID of version 7. Like the ids that nodes generate, it uses the real time and not workhorse.clock(), so it sorts
  -- correctly among them when a test moves the clock.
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
  -- If the job has failed before, keep a pointer to its earlier failure job, so that an erasure still finds that job.
  insert into workhorse.job_origin (origin_id, marks, heir_id)
  select job_id, '{}', failure_job_id from workhorse.job_failure where job_id = of_job
  on conflict do nothing;
  insert into workhorse.job_failure (job_id, failure_job_id)
  values (of_job, new_id)
  on conflict (job_id) do update set failure_job_id = excluded.failure_job_id;
  return new_id;
end
$$;

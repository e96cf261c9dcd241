--liquibase formatted sql

--changeset workhorse:2-job-retry-fence
alter table ${schema}.job add column retry_fence bigint;
comment on column ${schema}.job.retry_fence is 'The fence that the job started from when an operator last retried it; null if nobody has.';

--changeset workhorse:2-job-due-at
alter table ${schema}.job add column due_at timestamptz;
comment on column ${schema}.job.due_at is 'The time of its place in the queue, kept for recovery after its run is gone; null if it follows from the request.';

--changeset workhorse:2-job-place-id
alter table ${schema}.job add column place_id uuid;
comment on column ${schema}.job.place_id is 'Orders jobs whose places have the same time; null for its own id.';

--changeset workhorse:2-job-outcome-dismissed
alter table ${schema}.job_outcome add column dismissed boolean not null default false;
comment on column ${schema}.job_outcome.dismissed is 'Whether an operator decided that this dead letter needs no attention.';

--changeset workhorse:2-job-outcome-open-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_outcome_open_idx;
create index concurrently job_outcome_open_idx on ${schema}.job_outcome (finished_at, job_id)
  where state = 'failed' and not dismissed;

--changeset workhorse:2-job-run-schedule
alter table ${schema}.job_run add column schedule text;
comment on column ${schema}.job_run.schedule is 'The recurring job that a retried or redriven occurrence must not overlap with; null for any other job. While it is held, after_id is its own id.';

--changeset workhorse:2-job-run-schedule-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_run_schedule_idx;
create index concurrently job_run_schedule_idx on ${schema}.job_run (schedule) where schedule is not null;

--changeset workhorse:2-job-event-kinds
-- Stored rows need no validation: they passed the narrower constraint that this one replaces.
alter table ${schema}.job_event add constraint job_event_kinds_ck check (kind in (
  'attempt-failed', 'lease-expired', 'attempt-released', 'cancel-requested', 'cancelled', 'key-released', 'purged',
  'redriven', 'run-now', 'superseded', 'retried', 'dismissed', 'handler-released', 'rescheduled', 'signal-discarded'
)) not valid;

--changeset workhorse:2-job-event-old-kinds
alter table ${schema}.job_event drop constraint job_event_kind_ck;

--changeset workhorse:2-recovery-functions splitStatements:false
-- Returns when a job took its place in the queue: at its acceptance or, if it was delayed, when it became due.
create function ${schema}.first_due_at(job ${schema}.job) returns timestamptz
language sql stable
as $$
  select coalesce(job.due_at, greatest(
    job.created_at,
    job.run_at,
    job.created_at + cast(job.options ->> 'delay' as bigint) * interval '1 millisecond',
    case when job.key_mode like '%debounce%' then job.key_expires_at end
  ))
$$;

-- Returns a job and its stored ancestors. The distance is 0 for the job itself and 1 for its parent.
create function ${schema}.lineage(of_job uuid) returns table (id uuid, distance integer)
language sql stable
as $$
  with recursive line as (
    select job.id, job.parent_id, 0 as distance
    from ${schema}.job
    where job.id = of_job
    union all
    select parent.id, parent.parent_id, line.distance + 1
    from line
    cross join lateral (select job.id, job.parent_id from ${schema}.job where job.id = line.parent_id limit 1) as parent
  )
  select line.id, line.distance from line
$$;

-- Returns the parent that a job works for. A redrive has none of its own, but works for that of its dead letter.
create function ${schema}.served_parent(parent_id uuid, redrive_of uuid) returns uuid
language plpgsql stable
set enable_seqscan = off
as $$
declare
  parent uuid := parent_id;
  letter uuid := redrive_of;
begin
  while letter is not null loop
    select job.parent_id, job.redrive_of into parent, letter from ${schema}.job where job.id = letter;
  end loop;
  return parent;
end
$$;

-- Returns the job that took over the work of a failed job or of a failed ancestor: a newer request or a redrive.
create function ${schema}.successor(of_job uuid) returns uuid
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  member uuid := of_job;
  failed boolean;
  newer uuid;
  redriven uuid;
  parent uuid;
begin
  while member is not null loop
    select
      job.newer_id, job.redrive_of, job.parent_id,
      (select state in ('failed', 'superseded') from ${schema}.job_outcome where job_id = member)
    into newer, redriven, parent, failed
    from ${schema}.job
    where job.id = member;
    if failed then
      newer := coalesce(newer, (
        select cast(details ->> 'as' as uuid)
        from ${schema}.job_event
        where job_id = member and kind in ('redriven', 'superseded')
        order by id desc
        limit 1
      ));
      if newer is null and redriven is not null then
        newer := ${schema}.successor(${schema}.served_parent(parent, redriven));
      end if;
      if newer is not null then
        return newer;
      end if;
    end if;
    member := parent;
  end loop;
  return null;
end
$$;

-- Returns whether the handler of a failed job caught the failure of a wait and went on to other steps. The job's error
-- lists such waits. It has no list if the last attempt did not get that far or ran on a node of schema version 1;
-- then a step that was stored after the failure counts, unless the error names the wait.
create function ${schema}.wait_was_caught(of_job uuid, error jsonb, step text, failed_at timestamptz) returns boolean
language plpgsql stable
set enable_seqscan = off
as $$
begin
  return coalesce(
    error -> 'caughtWaits' @> pg_catalog.to_jsonb(step),
    pg_catalog.strpos(coalesce(error ->> 'message', ''), '''' || step || '''') = 0
      and (
        exists (select from ${schema}.checkpoint where job_id = of_job and stored_at > failed_at)
        or exists (select from ${schema}.job_wait where job_id = of_job and kind <> 'child' and since > failed_at)
      )
  );
end
$$;

-- Returns whether an attempt ended with this error while it collected the results of children.
create function ${schema}.failed_at_child(error jsonb) returns boolean
language sql immutable
as $$
  select coalesce(
    cast(error ->> 'failedAtChild' as boolean), error ->> 'type' like '%.handler.ChildFailedException', false
  )
$$;

-- Returns whether a job and its parent are both dead letters, and the parent cannot continue without this child. A
-- parent that failed at one child also needs the failed children that it had not got to. A caller that asks
-- about many children can pass the parent's error.
create function ${schema}.blocks_parent(of_job uuid, parent_error jsonb default null) returns boolean
language plpgsql stable
set enable_seqscan = off
as $$
begin
  return exists (
    select
    from ${schema}.job
    join ${schema}.job_outcome as child on child.job_id = job.id
    join ${schema}.job_outcome as parent on parent.job_id = job.parent_id
    where job.id = of_job
      and concat(child.state) = 'failed'
      and concat(parent.state) = 'failed'
      and (
        ${schema}.failed_at_child(coalesce(parent_error, parent.error))
        or (select true from ${schema}.job_wait where job_id = job.parent_id and name = job.child_name)
      )
      and not ${schema}.wait_was_caught(
        job.parent_id, coalesce(parent_error, parent.error), job.child_name, child.finished_at
      )
  );
end
$$;

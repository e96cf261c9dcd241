--liquibase formatted sql

--changeset workhorse:2-job-abandoned
alter table ${schema}.job add column abandoned boolean;
comment on column ${schema}.job.abandoned is 'True if it was to be cancelled with a parent that retention has since removed.';

--changeset workhorse:2-recovery-obstacles splitStatements:false
-- Returns whether the cancellation of an ancestor would have reached a job if none of the jobs on the way had failed.
create function ${schema}.is_abandoned(of_job uuid) returns boolean
language plpgsql stable strict
set enable_seqscan = off
as $$
begin
  return coalesce((
    select case
      when job.abandoned or parent.state in ('cancelled', 'superseded') then true
      when parent.state = 'succeeded' then false
      when (select cancel_request is not null from ${schema}.job_run where job_id = job.parent_id) then true
      when (select true from ${schema}.job_event where job_id = job.parent_id and kind = 'purged' limit 1) then true
      else ${schema}.is_abandoned(job.parent_id)
    end
    from ${schema}.job
    left join ${schema}.job_outcome as parent on parent.job_id = job.parent_id
    where job.id = of_job
      and job.cancel_with_parent
  ), false);
end
$$;

-- Returns why a dead letter must be neither retried nor redriven, or null. Bulk actions also leave out a job if it is
-- unknown whether newer content has run: its schedule was removed, or an earlier release erased its key.
create function ${schema}.recovery_obstacle(of_job uuid, in_bulk boolean) returns text
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  root uuid := (select line.id from ${schema}.lineage(of_job) as line order by line.distance desc limit 1);
begin
  if ${schema}.is_abandoned(of_job) then
    return 'parent-cancelled';
  end if;
  return (
    select case
      when schedule.type <> job.type or schedule.payload <> job.payload then 'schedule-changed'
      when not in_bulk then null
      when job.occurrence is not null and schedule.name is null then 'possibly-outdated'
      when job.key_mode in ('dedupe', 'debounce', 'debounce-slot') and job.key_hash is null then 'possibly-outdated'
    end
    from ${schema}.job
    join ${schema}.job_outcome on job_outcome.job_id = job.id
    left join ${schema}.recurring_job as schedule on schedule.name = job.occurrence ->> 'name'
    where job.id = root
      and concat(job_outcome.state) = 'failed'
  );
end
$$;

-- Returns the names of the children whose failure ended an attempt. Nodes of schema version 1 name only the first one,
-- in the message.
create function ${schema}.fatal_children(error jsonb) returns setof text
language sql immutable
as $$
  select pg_catalog.jsonb_array_elements_text(error -> 'fatalChildren')
  union
  select substring(error ->> 'message' from '''([^'']+)''')
  where error ->> 'type' like '%.handler.ChildFailedException'
$$;

-- Returns why a retried dead letter would fail again at one of its descendants, or null. Dismissed jobs run only if
-- the operator names them or a dismissed ancestor.
create function ${schema}.child_obstacle(of_job uuid, named_job uuid, with_dismissed boolean) returns text
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  outcome record;
begin
  select error, dismissed into outcome from ${schema}.job_outcome where job_id = of_job and concat(state) = 'failed';
  with_dismissed := with_dismissed or (of_job = named_job and outcome.dismissed);
  if outcome.dismissed and not with_dismissed then
    return 'child-dismissed';
  end if;
  if exists (
    select
    from ${schema}.fatal_children(outcome.error) as fatal (name)
    join ${schema}.checkpoint on checkpoint.job_id = of_job and checkpoint.name = fatal.name
    where (select true from ${schema}.job where id = checkpoint.child_id) is null
      or (select state = 'cancelled' from ${schema}.job_outcome where job_id = checkpoint.child_id)
      or (select true from ${schema}.job_event where job_id = checkpoint.child_id and kind = 'redriven' limit 1)
  ) then
    return 'child-lost';
  end if;
  return (
    select child.obstacle
    from (
      select case
        when ${schema}.blocks_parent(job.id) and ${schema}.successor(job.id) is null
        then ${schema}.child_obstacle(job.id, named_job, with_dismissed)
      end as obstacle
      from ${schema}.job
      where job.parent_id = of_job
        and (select dismissed or ${schema}.failed_at_child(error) from ${schema}.job_outcome where job_id = job.id)
      offset 0
    ) as child
    where child.obstacle is not null
    limit 1
  );
end
$$;

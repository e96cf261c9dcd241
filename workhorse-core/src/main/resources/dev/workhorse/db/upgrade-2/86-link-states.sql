--liquibase formatted sql

--changeset workhorse:2-link-states splitStatements:false
-- Follows a superseded job to the newer one, and a dead letter to its redrive: one that succeeded, or else the last.
create function ${schema}.stand_in(of_job uuid) returns uuid
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  next_job uuid;
begin
  loop
    select case job_outcome.state
      when 'superseded' then (select job.newer_id from ${schema}.job where job.id = of_job)
      when 'failed' then (
        select redrive.id
        from ${schema}.job_event
        cross join lateral (select ${schema}.stand_in(cast(job_event.details ->> 'as' as uuid)) as id offset 0) as redrive
        where job_event.job_id = of_job and job_event.kind = 'redriven'
        order by
          (select state = 'succeeded' from ${schema}.job_outcome where job_id = redrive.id) is true desc,
          job_event.id desc
        limit 1
      )
    end
    into next_job
    from ${schema}.job_outcome
    where job_outcome.job_id = of_job;
    exit when next_job is null;
    of_job := next_job;
  end loop;
  return of_job;
end
$$;

-- Returns a job and the jobs that it stands in for.
create function ${schema}.stands_for(of_job uuid) returns uuid[]
language plpgsql stable strict
set enable_seqscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
begin
  return array(
    with recursive line (id) as (
      select of_job
      union
      select earlier.id
      from line
      cross join lateral (
        select job.redrive_of as id from ${schema}.job where job.id = line.id and job.redrive_of is not null
        union all
        select job.id
        from ${schema}.job
        where job.newer_id = line.id
          and (select state = 'superseded' from ${schema}.job_outcome where job_id = job.id)
        offset 0
      ) as earlier
    )
    select line.id from line
  );
end
$$;

-- Returns the job that a link leads to now, and its state, which is null if the job is gone.
create function ${schema}.link_target(of_job uuid) returns table (id uuid, state text)
language sql stable
as $$
  select target.id, coalesce(
    case
      when target.id = of_job then replace(linked.ended, 'superseded', 'cancelled')
      else (select replace(state, 'superseded', 'cancelled') from ${schema}.job_outcome where job_id = target.id)
    end,
    (select cast(state as text) from ${schema}.job_run where job_id = target.id)
  )
  from (select (select state from ${schema}.job_outcome where job_id = of_job) as ended offset 0) as linked
  cross join lateral (
    select case when linked.ended in ('failed', 'superseded') then ${schema}.stand_in(of_job) else of_job end as id
    offset 0
  ) as target
  offset 0
$$;

-- Returns the links of a waiter with their states. A job that is gone keeps the state that its last check saw.
create function ${schema}.links_of(of_waiter uuid)
returns table (place integer, job_id uuid, kind text, own boolean, state text)
language sql stable
as $$
  select job_link.place, target.id, job_link.kind, job_link.own, coalesce(
    target.state,
    job_link.ended,
    case
      when job_link.place <= (select checked from ${schema}.job_waiter where job_id = of_waiter) then 'succeeded'
      else 'removed'
    end
  )
  from ${schema}.job_link
  cross join lateral ${schema}.link_target(job_link.job_id) as target
  where job_link.waiter_id = of_waiter
$$;

-- Returns those of some jobs that have a waiter which is live or a dead letter. It is volatile, so once the jobs are
-- locked it sees every link to them.
create function ${schema}.needed_by_waiters(jobs uuid[]) returns setof uuid
language plpgsql volatile strict
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
begin
  return query
  select given.id
  from unnest(jobs) as given (id)
  where (select job_id from ${schema}.job_waiter order by job_id limit 1) is not null
    and (
      select true
      from unnest(case
        when (select redrive_of is not null or key_mode ~ 'dedupe|debounce' from ${schema}.job where id = given.id)
        then ${schema}.stands_for(given.id)
        else array[given.id]
      end) as linked (id)
      cross join lateral (select waiter_id from ${schema}.job_link where job_id = linked.id offset 0) as link
      where (select true from ${schema}.job_run where job_id = link.waiter_id)
        or (select state = 'failed' from ${schema}.job_outcome where job_id = link.waiter_id)
      limit 1
    );
end
$$;

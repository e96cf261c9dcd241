-- Returns those of the given jobs that may have relatives: jobs or events that share their data, so that an erasure of
-- personal data must cover them too, such as children, emitted events, group members, the jobs that run their failure
-- handlers, and redrives. For each kind of relative, one lookup first checks whether any of the jobs can have that
-- kind. So a batch of jobs without relatives costs no lookup per job.
-- Locks nothing. Indexes: job_pk, job_child_uq, job_redrive_request_uq, event_emitter_idx, job_link_pk, job_failure_pk,
-- job_event_pk, job_origin_pk, job_origin_heir_idx, event_pk.
-- This is a stored function because removals and expiring keys share it. It relies on the caller's planner settings.
create function workhorse.with_relatives(jobs uuid[]) returns uuid[]
language plpgsql stable strict
as $$
declare
  low uuid := jobs[1];
  high uuid := jobs[1];
  some_have record;
begin
  if cardinality(jobs) > 1 then
    low := (select id from unnest(jobs) as given (id) order by id limit 1);
    high := (select id from unnest(jobs) as given (id) order by id desc limit 1);
  end if;
  select
    (select true from workhorse.job where parent_id between low and high order by parent_id limit 1) as children,
    (select true from workhorse.event where emitted_by between low and high order by emitted_by limit 1) as events,
    (select true from workhorse.job_link where waiter_id between low and high order by waiter_id limit 1) as links,
    (select true from workhorse.job_failure where job_id between low and high order by job_id limit 1) as failures,
    (select true from workhorse.job_origin where origin_id between low and high order by origin_id limit 1) as heirs,
    (select true from workhorse.job_origin where heir_id between low and high order by heir_id limit 1) as origins,
    (
      select workhorse.may_involve_redrives(jobs)
      from workhorse.job
      where redrive_request is not null
      order by redrive_request
      limit 1
    ) as redrives,
    -- The id of an event's job begins with the first half of the event's id.
    (
      select true
      from workhorse.event
      where id between cast(left(cast(low as text), 19) || '0000-000000000000' as uuid)
        and cast(left(cast(high as text), 19) || 'ffff-ffffffffffff' as uuid)
      order by id
      limit 1
    ) as causes
  into some_have;
  -- Merely setting up the query below would cost a request as much as these checks.
  if (
    some_have.children or some_have.events or some_have.links or some_have.failures or some_have.heirs
    or some_have.origins or some_have.redrives or some_have.causes
  ) is not true then
    return '{}';
  end if;
  return array(
    select given.id
    from unnest(jobs) as given (id)
    where case when some_have.children then (select true from workhorse.job where parent_id = given.id limit 1) end
      or case when some_have.events then (select true from workhorse.event where emitted_by = given.id limit 1) end
      or case when some_have.links
        then (select true from workhorse.job_link where waiter_id = given.id and own order by place limit 1)
      end
      or case when some_have.failures then (select true from workhorse.job_failure where job_id = given.id) end
      or case when some_have.heirs
        then (select true from workhorse.job_origin where origin_id = given.id order by marks limit 1)
      end
      or case when some_have.origins then (select true from workhorse.job_origin where heir_id = given.id limit 1) end
      or case when some_have.causes then workhorse.lasting_event(given.id) is not null end
      or case when some_have.redrives
        then (select redrive_of is not null from workhorse.job where id = given.id)
          or (select true from workhorse.job_event where job_id = given.id and kind = 'redriven' limit 1)
      end
  );
end
$$;

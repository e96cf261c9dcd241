--liquibase formatted sql

-- Events and waits find each other through indexes on expressions, which also cover the rows of older nodes. The
-- indexes only narrow the search: matches() decides.

--changeset workhorse:2-filter-pointers splitStatements:false
create function ${schema}.filter_pointers(filter jsonb) returns jsonb
language sql immutable
as $$
select pg_catalog.jsonb_path_query_array(filter, '$.keyvalue().key')
$$;

--changeset workhorse:2-job-wait-filter-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_wait_filter_idx;
create index concurrently job_wait_filter_idx on ${schema}.job_wait
  (event, ${schema}.filter_pointers(filter), jsonb_hash_extended(filter, 0), emitted_from)
  where kind = 'event' and ended_at is null;

-- Older nodes use the first column of the new index instead.
--changeset workhorse:2-drop-job-wait-event-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_wait_event_idx;

-- Covers only dispatched events, so the emitting transaction does not pay for it. The condition is spelled differently
-- from that of event_dispatched_idx, so that no plan can read that index instead.
--changeset workhorse:2-event-payload-idx runInTransaction:false
drop index concurrently if exists ${schema}.event_payload_idx;
create index concurrently event_payload_idx on ${schema}.event
  using gin (jsonb_set('{}', array[name], payload) jsonb_path_ops) with (gin_pending_list_limit = 64)
  where num_nulls(dispatched_at) = 0;

--changeset workhorse:2-pointer-path splitStatements:false
create function ${schema}.pointer_path(pointer text) returns text[]
language plpgsql immutable
as $$
begin
  return array(
    select replace(replace(part, '~1', '/'), '~0', '~') from unnest(string_to_array(substr(pointer, 2), '/')) as part
  );
end
$$;

-- Filters compare values without the members that TypeIds adds, because older nodes write the same values without them.
--changeset workhorse:2-without-type-ids splitStatements:false
create function ${schema}.without_type_ids(value jsonb) returns jsonb
language plpgsql immutable strict
as $$
declare
  member constant text := E'"@workhorse:(?:[^"\\\\]|\\\\.)*": "(?:[^"\\\\]|\\\\.)*"';
  written constant text := cast(value as text);
begin
  if strpos(written, '"@workhorse:') = 0 then
    return value;
  end if;
  return regexp_replace(regexp_replace(written, ', ' || member, '', 'g'), '[{]' || member || '(, )?', '{', 'g');
end
$$;

--changeset workhorse:2-matches splitStatements:false
create or replace function ${schema}.matches(payload jsonb, filter jsonb) returns boolean
language plpgsql immutable
set search_path = pg_catalog
as $$
begin
  return not exists (
    select
    from jsonb_each(filter) as wanted
    where wanted.value is distinct from ${schema}.without_type_ids(payload #> ${schema}.pointer_path(wanted.key))
  );
end
$$;

-- Returns the jobs with an open wait that an event matches. For each set of pointers in use, it builds the one filter
-- that the payload satisfies and looks that up.
--changeset workhorse:2-jobs-awaiting splitStatements:false
create function ${schema}.jobs_awaiting(of_event text, payload jsonb, emitted_at timestamptz) returns setof uuid
language plpgsql stable rows 1
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  pointers jsonb;
  satisfied jsonb;
begin
  select ${schema}.filter_pointers(wait.filter) into pointers
  from ${schema}.job_wait as wait
  where wait.kind = 'event' and wait.ended_at is null and wait.event = of_event
  order by 1
  limit 1;
  while pointers is not null loop
    select coalesce(jsonb_object_agg(pointer, payload #> ${schema}.pointer_path(pointer)), '{}') into satisfied
    from jsonb_array_elements_text(pointers) as pointer;
    satisfied := ${schema}.without_type_ids(satisfied);
    return query
      select wait.job_id
      from ${schema}.job_wait as wait
      where wait.kind = 'event' and wait.ended_at is null and wait.event = of_event
        and ${schema}.filter_pointers(wait.filter) = pointers
        and jsonb_hash_extended(wait.filter, 0) = jsonb_hash_extended(satisfied, 0)
        and wait.emitted_from <= emitted_at
        and ${schema}.matches(payload, wait.filter);
    select ${schema}.filter_pointers(wait.filter) into pointers
    from ${schema}.job_wait as wait
    where wait.kind = 'event' and wait.ended_at is null and wait.event = of_event
      and ${schema}.filter_pointers(wait.filter) > pointers
    order by 1
    limit 1;
  end loop;
end
$$;

-- Returns JSON values of which every payload that matches a filter contains at least one. There can be several, because
-- a number in a pointer names either a member or an array element. Depth counts the parts of the pointers from 1.
--changeset workhorse:2-filter-patterns splitStatements:false
create function ${schema}.filter_patterns(filter jsonb, depth integer) returns jsonb[]
language plpgsql immutable
as $$
declare
  max_patterns constant integer := 32;
  objects jsonb[] := array['{}'];
  arrays jsonb[] := array['[]'];
  branch record;
  nested jsonb[];
begin
  for branch in
    select (${schema}.pointer_path(key))[depth] as part, jsonb_object_agg(key, value) as filter
    from jsonb_each(filter)
    group by 1
  loop
    if branch.part is null then
      return array(select value from jsonb_each(branch.filter));
    end if;
    nested := ${schema}.filter_patterns(branch.filter, depth + 1);
    -- Leaving a condition out only widens the search.
    continue when cardinality(objects) * cardinality(nested) > max_patterns;
    objects := array(
      select base || jsonb_build_object(branch.part, added) from unnest(objects) as base, unnest(nested) as added
    );
    arrays := array(
      select base || jsonb_build_array(added)
      from unnest(arrays) as base, unnest(nested) as added
      where branch.part ~ '^\s*[-+]?\d+$'
    );
  end loop;
  return objects || arrays;
end
$$;

-- Returns the events that the waits of a job have received.
--changeset workhorse:2-received-events splitStatements:false
create function ${schema}.received_events(of_job uuid) returns setof uuid
language sql stable
as $$
select job_wait.event_id from ${schema}.job_wait where job_wait.job_id = of_job and job_wait.event_id is not null
$$;

-- Does the work of first_event through event_payload_idx, and reads earlier events that await dispatch one by one.
--changeset workhorse:2-first-event-by-values splitStatements:false
create function ${schema}.first_event_by_values(
  of_job uuid, of_event text, filter jsonb, since timestamptz, patterns jsonb[]
)
returns uuid
language plpgsql stable
set enable_seqscan = off
set enable_bitmapscan = on
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  candidate record;
  first_id uuid;
  first_at timestamptz := 'infinity';
begin
  for candidate in
    select *
    from (
      select event.id, event.emitted_at, event.payload
      from ${schema}.event
      where num_nulls(event.dispatched_at) = 0 and jsonb_set('{}', array[event.name], event.payload) @> any (patterns)
      offset 0
    ) as event
    where event.emitted_at >= since and event.id not in (select * from ${schema}.received_events(of_job))
    order by event.emitted_at, event.id
  loop
    if ${schema}.matches(candidate.payload, filter) then
      first_id := candidate.id;
      first_at := candidate.emitted_at;
      exit;
    end if;
  end loop;
  return coalesce((
    select event.id
    from ${schema}.event
    where event.dispatched_at is null
      and event.emitted_at between since and first_at
      and case
        when event.name = of_event and jsonb_set('{}', array[event.name], event.payload) @> any (patterns)
        then (event.emitted_at, event.id) < (first_at, first_id) and ${schema}.matches(event.payload, filter)
      end
      and event.id not in (select * from ${schema}.received_events(of_job))
    order by event.emitted_at, event.id
    limit 1
  ), first_id);
end
$$;

-- Returns the first event since a time that matches a filter and that the job has not received yet, or null. Tries a
-- few events in order first, which is cheaper if there are few or if most of them match.
--changeset workhorse:2-first-event splitStatements:false
create function ${schema}.first_event(of_job uuid, of_event text, filter jsonb, since timestamptz) returns uuid
language plpgsql stable
set enable_seqscan = off
set enable_bitmapscan = off
set enable_sort = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  max_tried constant integer := 8;
  -- The index holds only scalars, so it cannot find a pattern without one.
  scalar constant jsonpath := 'strict $.** ? (@.type() != "object" && @.type() != "array")';
  tried integer := 0;
  candidate record;
  patterns jsonb[];
begin
  for candidate in
    select event.id, event.payload
    from ${schema}.event
    where event.name = of_event
      and event.emitted_at >= since
      and event.id not in (select * from ${schema}.received_events(of_job))
    order by event.emitted_at, event.id
  loop
    if ${schema}.matches(candidate.payload, filter) then
      return candidate.id;
    end if;
    tried := tried + 1;
    if tried = max_tried then
      patterns := array(select jsonb_build_object(of_event, unnest(${schema}.filter_patterns(filter, 1))));
      if (select bool_and(jsonb_path_exists(pattern, scalar)) from unnest(patterns) as pattern) then
        return ${schema}.first_event_by_values(of_job, of_event, filter, since, patterns);
      end if;
    end if;
  end loop;
  return null;
end
$$;

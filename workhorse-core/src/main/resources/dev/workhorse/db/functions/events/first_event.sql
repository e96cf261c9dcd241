-- Finds the event that ends a job's wait: the earliest event with the name of_event, emitted at or after since, that
-- matches the filter and that the job has not received yet. Returns its id, or null.
-- The function first tries eight events in time order, which is cheapest if there are few events or most of them match.
-- It then switches to first_event_by_values, provided that the filter has a value which the payload index can find.
-- Locks nothing. Indexes: event_name_idx, job_wait_pk.
-- This is a stored function because it chooses between two plans as it runs.
create function workhorse.first_event(of_job uuid, of_event text, filter jsonb, since timestamptz) returns uuid
language plpgsql stable
set enable_seqscan = off
set enable_bitmapscan = off
set enable_sort = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  max_tried constant integer := 8;
  tried integer := 0;
  candidate record;
  patterns jsonb[];
begin
  for candidate in
    select event.id, event.payload
    from workhorse.event
    where event.name = of_event
      and event.emitted_at >= since
      and event.id not in (select * from workhorse.received_events(of_job))
    order by event.emitted_at, event.id
  loop
    if workhorse.matches(candidate.payload, filter) then
      return candidate.id;
    end if;
    tried := tried + 1;
    if tried = max_tried then
      patterns := array(select jsonb_build_object(of_event, unnest(workhorse.filter_patterns(filter, 1))));
      -- The payload index cannot find a pattern that has no hash, such as one without a scalar.
      if (select bool_and(workhorse.value_hashes(pattern) <> '{}') from unnest(patterns) as pattern) then
        return workhorse.first_event_by_values(of_job, of_event, filter, since, patterns);
      end if;
    end if;
  end loop;
  return null;
end
$$;

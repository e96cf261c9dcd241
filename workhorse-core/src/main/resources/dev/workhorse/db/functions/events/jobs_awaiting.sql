-- Returns the ids of the jobs that are waiting for the given event: they have an unfinished wait whose event name and
-- filter match.
-- A filter maps JSON pointers to values. For each distinct set of pointers among the waits, the function builds the one
-- filter that this payload satisfies, and looks up its hash in the index. So the cost does not grow with the number of
-- waits for other values. Only the waits for a value with several forms (see matches) are checked one by one.
-- Locks nothing. Index: job_wait_filter_idx.
-- This is a stored function because it loops over the sets of pointers, and needs its own planner settings.
create function workhorse.jobs_awaiting(of_event text, payload jsonb, emitted_at timestamptz) returns setof uuid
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
  select workhorse.filter_pointers(wait.filter) into pointers
  from workhorse.job_wait as wait
  where wait.kind = 'event' and wait.ended_at is null and wait.event = of_event
  order by 1
  limit 1;
  while pointers is not null loop
    select coalesce(jsonb_object_agg(pointer, payload #> workhorse.pointer_path(pointer)), '{}') into satisfied
    from jsonb_array_elements_text(pointers) as pointer;
    satisfied := workhorse.without_type_ids(satisfied);
    if strpos(cast(pointers as text), '"any:') > 0 or cast(satisfied as text) ~ 'T[-+0-9:.Z]+[[]' then
      return query
        select wait.job_id
        from workhorse.job_wait as wait
        where wait.kind = 'event' and wait.ended_at is null and wait.event = of_event
          and workhorse.filter_pointers(wait.filter) = pointers
          and wait.emitted_from <= emitted_at
          and workhorse.matches(payload, wait.filter);
    else
      return query
        select wait.job_id
        from workhorse.job_wait as wait
        where wait.kind = 'event' and wait.ended_at is null and wait.event = of_event
          and workhorse.filter_pointers(wait.filter) = pointers
          and jsonb_hash_extended(wait.filter, 0) = jsonb_hash_extended(satisfied, 0)
          and wait.emitted_from <= emitted_at
          and workhorse.matches(payload, wait.filter);
    end if;
    select workhorse.filter_pointers(wait.filter) into pointers
    from workhorse.job_wait as wait
    where wait.kind = 'event' and wait.ended_at is null and wait.event = of_event
      and workhorse.filter_pointers(wait.filter) > pointers
    order by 1
    limit 1;
  end loop;
end
$$;

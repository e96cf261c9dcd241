-- Finds the earliest event that matches a job's wait, as first_event does, but searches the payload index for the JSON
-- documents in patterns. That index covers only dispatched events, so the function also checks earlier events that are
-- not dispatched yet, one by one.
-- Locks nothing. Indexes: event_payload_idx, event_pending_idx, job_wait_pk.
-- This is a stored function because it needs bitmap scans, which first_event turns off.
create function workhorse.first_event_by_values(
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
    select event.*
    from unnest(patterns) as wanted (pattern)
    cross join lateral (
      select event.id, event.emitted_at, event.payload
      from workhorse.event
      where num_nulls(event.dispatched_at) = 0
        and workhorse.value_hashes(jsonb_set('{}', array[event.name], event.payload))
          @> workhorse.value_hashes(wanted.pattern)
        and case
          when event.emitted_at >= since then jsonb_set('{}', array[event.name], event.payload) @> wanted.pattern
        end
      offset 0
    ) as event
    where event.id not in (select * from workhorse.received_events(of_job))
    order by event.emitted_at, event.id
  loop
    if workhorse.matches(candidate.payload, filter) then
      first_id := candidate.id;
      first_at := candidate.emitted_at;
      exit;
    end if;
  end loop;
  return coalesce((
    select event.id
    from workhorse.event
    where event.dispatched_at is null
      and event.emitted_at between since and first_at
      and case
        when event.name = of_event and jsonb_set('{}', array[event.name], event.payload) @> any (patterns)
        then (event.emitted_at, event.id) < (first_at, first_id) and workhorse.matches(event.payload, filter)
      end
      and event.id not in (select * from workhorse.received_events(of_job))
    order by event.emitted_at, event.id
    limit 1
  ), first_id);
end
$$;

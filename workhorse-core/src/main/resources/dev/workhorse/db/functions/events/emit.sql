-- Stores an event in the caller's transaction and returns its id. Applications call this function, so its parameters
-- and their names must stay. The function runs with its owner's privileges, so that a caller needs no privilege on any
-- table. The role public may not execute it. It sends no notification, because NOTIFY would serialize commits. The next
-- poll of any worker finds the event.
-- Locks nothing. Index: subscription_pk.
-- This is a stored function so that triggers, migrations and services in other languages can emit events.
create function workhorse.emit(event text, payload jsonb, require_subscriber boolean default true) returns uuid
language plpgsql volatile security definer
set search_path = pg_catalog, pg_temp
as $$
declare
  bytes integer := octet_length(cast(payload as text));
  micros bigint := extract(epoch from clock_timestamp()) * 1000000;
  -- A UUID of version 7, like the ids that nodes generate. Its counter bits have the microseconds.
  new_id uuid := lpad(to_hex(micros / 1000), 12, '0') || to_hex(7 * 4096 + mod(micros, 1000))
    || substr(cast(gen_random_uuid() as text), 19);
begin
  if event is null or event !~ '[^[:space:]]' or octet_length(event) > 256 then
    raise invalid_parameter_value using
      message = 'event must be a name of 1 to 256 bytes that is not blank',
      hint = 'Pass the name that @JobHandler(event = ...) subscribes to.';
  elsif starts_with(event, 'workhorse.signal/') then
    raise invalid_parameter_value using
      message = format('event must not have the reserved prefix %L, but is %L', 'workhorse.signal/', event),
      hint = 'Emit an event of your own, and send the signal from its handler.';
  elsif payload is null then
    raise invalid_parameter_value using
      message = format('payload of event %L must be JSON, but is SQL null', event),
      hint = 'Pass ''{}'' for an event without data.';
  elsif bytes > 1048576 then
    raise invalid_parameter_value using
      message = format('payload of event %L must be at most 1048576 bytes of JSON, but has %s', event, bytes),
      hint = 'Pass an id, and load the data in the handler.';
  elsif jsonb_path_exists(payload, 'strict $.**{1000} ? (@.type() == "object" || @.type() == "array")') then
    raise invalid_parameter_value using
      message = format('payload of event %L must be at most 1000 levels deep', event),
      hint = 'Pass an id, and load the data in the handler.';
  elsif bytes > 1000 and exists (
    select
    from jsonb_path_query(payload, 'strict $.** ? (@.type() == "number")') as number
    where length(translate(cast(number as text), '-.', '')) > 1000
  ) then
    raise invalid_parameter_value using
      message = format('payload of event %L must have numbers of at most 1000 digits in plain notation', event),
      hint = 'Round the number, or pass it as text.';
  elsif require_subscriber is not false and not exists (
    select from workhorse.subscription where subscription.event = $1 and subscription.ended_at is null
  ) then
    raise object_not_in_prerequisite_state using
      message = format('no handler subscribes to event %L, so it would start no job', event),
      hint = 'Check the name, or first start an application that has a @JobHandler(event = ...) for it. '
        || 'To emit it anyway, pass require_subscriber => false.';
  end if;
  insert into workhorse.event (id, name, payload, emitted_at) values (new_id, event, payload, workhorse.clock());
  return new_id;
end
$$;

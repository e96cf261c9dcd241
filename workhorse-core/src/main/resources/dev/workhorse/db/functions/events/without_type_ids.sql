-- Returns a JSON value without the members named "@workhorse:...", in which the Java class TypeIds records types. Event
-- filters ignore these members, because stored events and filters can have the same values without them.
-- Locks nothing.
-- This is a stored function because matches and jobs_awaiting must compare values alike.
create function workhorse.without_type_ids(value jsonb) returns jsonb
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

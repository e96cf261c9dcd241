-- Returns whether an error goes by a name: its class, its root cause, or both. The full name of a class never matches a
-- cause, so that filters written for earlier releases select the same jobs.
create function workhorse.error_matches(error jsonb, name text) returns boolean
language plpgsql immutable
as $$
declare
  class_name text := error ->> 'type';
  short_name text := workhorse.simple_name(class_name);
  cause text;
begin
  if name in (class_name, short_name) then
    return true;
  end if;
  cause := workhorse.error_cause(error);
  return coalesce(name in (cause, workhorse.error_name(class_name, cause), workhorse.error_name(short_name, cause)), false);
end
$$;

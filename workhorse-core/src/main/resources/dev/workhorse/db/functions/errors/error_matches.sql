-- Returns whether an error matches a filter: the full or simple name of its class, the simple name of its root cause,
-- or both as error_name spells them. A full class name never matches a cause, so filters written for earlier releases
-- select the same jobs.
-- Locks nothing.
-- A function because lists, searches and bulk actions must select the same errors.
create function workhorse.error_matches(error jsonb, name text) returns boolean
language plpgsql immutable
as $$
declare
  -- Each use of a stored error would decompress it again, so an operator makes a plain copy.
  plain jsonb := error || '{}';
  class_name text := plain ->> 'type';
  short_name text := workhorse.simple_name(class_name);
  cause text;
begin
  if name in (class_name, short_name) then
    return true;
  end if;
  cause := workhorse.error_cause(plain);
  return coalesce(name in (
    cause, workhorse.error_name(class_name, cause), workhorse.error_name(short_name, cause),
    -- Earlier releases spelled every group without a cause so.
    case when cause is null then class_name || ' without a cause' end
  ), false);
end
$$;

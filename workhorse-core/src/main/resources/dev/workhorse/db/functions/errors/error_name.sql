-- Returns the display name of a group of errors: "<class> caused by <cause>" or "<class> without a cause". Used as an
-- error filter, this name selects exactly that group. The error type prerequisite-failed gets no suffix, because it is
-- not an exception and never has a cause.
-- Locks nothing.
-- This is a stored function because the statements that group errors and error_matches must spell it alike.
create function workhorse.error_name(class_name text, cause text) returns text
language sql immutable
as $$
  select class_name || coalesce(
    ' caused by ' || cause,
    case when class_name = 'prerequisite-failed' then '' else ' without a cause' end
  )
$$;

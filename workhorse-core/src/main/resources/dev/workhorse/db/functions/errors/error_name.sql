-- Returns the name of a group of errors, as "<class> caused by <cause>" or "<class> without a cause". As a filter, it
-- selects exactly that group. prerequisite-failed is no exception and never has a cause, so it needs no more words.
-- Locks nothing.
-- A function because the statements that group errors and error_matches must spell it alike.
create function workhorse.error_name(class_name text, cause text) returns text
language sql immutable
as $$
  select class_name || coalesce(
    ' caused by ' || cause,
    case when class_name = 'prerequisite-failed' then '' else ' without a cause' end
  )
$$;

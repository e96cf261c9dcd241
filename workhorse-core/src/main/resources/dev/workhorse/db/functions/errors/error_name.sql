-- Returns the name that selects exactly the errors of one class and cause.
create function workhorse.error_name(class_name text, cause text) returns text
language sql immutable
as $$
  select class_name || coalesce(' caused by ' || cause, ' without a cause')
$$;

-- The one clock that every statement reads; its own function so that tests can move it. A search_path may lead to another clock_timestamp.
create function workhorse.clock() returns timestamptz
language sql volatile
as $$
select pg_catalog.clock_timestamp()
$$;

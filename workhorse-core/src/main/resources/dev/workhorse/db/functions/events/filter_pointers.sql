-- TODO
create function workhorse.filter_pointers(filter jsonb) returns jsonb
language sql immutable
as $$
select pg_catalog.jsonb_path_query_array(filter, '$.keyvalue().key')
$$;

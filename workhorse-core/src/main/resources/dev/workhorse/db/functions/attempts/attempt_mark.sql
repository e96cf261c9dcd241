-- Names the advisory lock that marks the transactions of an attempt. It is only taken in shared mode, so it blocks nobody.
create function workhorse.attempt_mark(of_job uuid, of_fence bigint) returns bigint
language sql immutable
as $$
select pg_catalog.uuid_hash_extended(of_job, of_fence)
$$;

-- Locks a concurrency key until the transaction ends, unless another claim has it.
create function workhorse.try_lock_key(of_queue text, of_key text) returns boolean
language sql volatile
as $$
select pg_try_advisory_xact_lock(workhorse.limit_lock(of_queue, of_key))
$$;

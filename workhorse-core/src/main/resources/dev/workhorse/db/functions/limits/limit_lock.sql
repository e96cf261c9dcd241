-- Names the advisory lock of a concurrency key, or of the queue if the key is null.
create function workhorse.limit_lock(of_queue text, of_key text) returns bigint
language sql stable
as $$
select hashtextextended(concat_ws(' ', '${schema}', of_queue, of_key), 0)
$$;

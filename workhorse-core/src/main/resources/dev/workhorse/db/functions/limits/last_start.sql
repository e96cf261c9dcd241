-- Returns the latest start_log entry of a concurrency key, for rate limits: its time, and the running total of the
-- key's job starts. An empty key means the whole queue. Returns no row if the log has no entry for the key.
-- Locks nothing. Index: start_log_pk.
-- This is a stored function because readers and writers of the log share this lookup.
create function workhorse.last_start(of_queue text, of_key text) returns table (at timestamptz, total bigint)
language sql stable
as $$
select start_log.at, start_log.earlier + start_log.starts
from workhorse.start_log
where start_log.queue = of_queue and start_log.concurrency_key = of_key
order by start_log.at desc, start_log.earlier desc
limit 1
$$;

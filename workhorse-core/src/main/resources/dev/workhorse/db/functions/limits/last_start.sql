-- Returns the time of the latest logged start of a concurrency key, and its running total of starts. An empty key means
-- the whole queue. Returns no row if the log has none.
-- Locks nothing. Index: start_log_pk.
-- A function because readers and writers of the log share this lookup.
create function workhorse.last_start(of_queue text, of_key text) returns table (at timestamptz, total bigint)
language sql stable
as $$
select start_log.at, start_log.earlier + start_log.starts
from workhorse.start_log
where start_log.queue = of_queue and start_log.concurrency_key = of_key
order by start_log.at desc, start_log.earlier desc
limit 1
$$;

-- TODO
create function workhorse.last_start(of_queue text, of_key text) returns table (at timestamptz, total bigint)
language sql stable
as $$
select start_log.at, start_log.earlier + start_log.starts
from workhorse.start_log
where start_log.queue = of_queue and start_log.concurrency_key = of_key
order by start_log.at desc, start_log.earlier desc
limit 1
$$;

-- Counts the jobs of a concurrency key that started in the span_ms milliseconds before moment, for a rate limit. An
-- empty key means the whole queue. fewer_at is the time at which the oldest of these starts stops counting. Returns no
-- row if there are no starts or span_ms is null.
-- Each start_log row has a running total, so the function reads only the first and the last row, and subtracts.
-- Locks nothing. Index: start_log_pk.
-- This is a stored function because claims and the reports on limits must count alike.
create function workhorse.recent_starts(of_queue text, of_key text, span_ms bigint, moment timestamptz)
returns table (count bigint, fewer_at timestamptz)
language sql stable
as $$
select
  (select last.total from workhorse.last_start(of_queue, of_key) as last) - first.earlier,
  first.at + span_ms * interval '1 millisecond'
from workhorse.start_log as first
where span_ms is not null
  and first.queue = of_queue
  and first.concurrency_key = of_key
  and first.at > moment - span_ms * interval '1 millisecond'
order by first.at, first.earlier
limit 1
$$;

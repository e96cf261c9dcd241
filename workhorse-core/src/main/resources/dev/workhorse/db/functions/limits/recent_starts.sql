-- Counts the starts of a concurrency key within span_ms before a moment, and returns when the oldest of them stops
-- counting. An empty key means the whole queue. It subtracts running totals, so it reads only two rows. Returns no row
-- if there are no starts or the span is null.
-- Locks nothing. Index: start_log_pk.
-- A function because claims and the reports on limits must count alike.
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

-- Counts the starts within a span before a moment, and tells when the first of them leaves the span. Returns no row if
-- there are none, or if the span is null.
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

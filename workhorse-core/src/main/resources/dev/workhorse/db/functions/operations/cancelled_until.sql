-- Returns until when to keep a job that is cancelled at the given time, or null for the default retention. The
-- retention comes from the job's handler on the most recently started node that has one.
-- If no such node is known, it comes from the handler's stored declaration.
-- Locks nothing. Indexes: declaration_pk; it scans worker, which is small.
-- This is a stored function because jobs are also cancelled by nodes that lack their handler, in several statements.
create function workhorse.cancelled_until(job_type text, at timestamptz) returns timestamptz
language sql stable
as $$
select at + pg_catalog.make_interval(secs => cast(handler.ms as bigint) / 1000.0)
from (
  select worker.cancelled_retention_ms ->> job_type as ms, worker.started_at
  from workhorse.worker
  where job_type = any (worker.types)
  union all
  select declaration.value ->> 'cancelled', '-infinity'
  from workhorse.declaration
  where declaration.kind = 'handler-retention' and declaration.name = job_type
) as handler
order by handler.started_at desc
limit 1
$$;

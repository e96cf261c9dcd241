-- Returns until when to keep a job that fails at the given time without having run, for example because a prerequisite
-- failed. Null means the default retention. The retention comes from the job's handler on the most recently started
-- node that has one.
-- If no such node is known, it comes from the handler's stored declaration.
-- Locks nothing. Indexes: declaration_pk; it scans worker, which is small.
-- This is a stored function to match the function cancelled_until, which does the same for cancelled jobs.
create function workhorse.failed_until(job_type text, at timestamptz) returns timestamptz
language sql stable
as $$
select at + pg_catalog.make_interval(secs => cast(handler.ms as bigint) / 1000.0)
from (
  select worker.failed_retention_ms ->> job_type as ms, worker.started_at
  from workhorse.worker
  where job_type = any (worker.types)
  union all
  select declaration.value ->> 'failed', '-infinity'
  from workhorse.declaration
  where declaration.kind = 'handler-retention' and declaration.name = job_type
) as handler
order by handler.started_at desc
limit 1
$$;

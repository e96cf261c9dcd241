-- Returns until when to keep a job that is cancelled at the given time, or null for the default retention. The
-- retention comes from the job's handler on the most recently started node that has one.
-- Locks nothing. Indexes: none; it scans worker, which is small.
-- This is a stored function because jobs are also cancelled by nodes that lack their handler, in several statements.
create function workhorse.cancelled_until(job_type text, at timestamptz) returns timestamptz
language sql stable
as $$
select at + pg_catalog.make_interval(secs => cast(worker.cancelled_retention_ms ->> job_type as bigint) / 1000.0)
from workhorse.worker
where job_type = any (worker.types)
order by worker.started_at desc
limit 1
$$;

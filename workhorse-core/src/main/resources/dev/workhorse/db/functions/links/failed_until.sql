-- Returns until when to keep a job that fails at the given time without having run, for example because a prerequisite
-- failed. Null means the default retention. The retention comes from the job's handler on the most recently started
-- node that has one.
-- Locks nothing. Indexes: none; it scans worker, which is small.
-- This is a stored function to match the function cancelled_until, which does the same for cancelled jobs.
create function workhorse.failed_until(job_type text, at timestamptz) returns timestamptz
language sql stable
as $$
select at + pg_catalog.make_interval(secs => cast(worker.failed_retention_ms ->> job_type as bigint) / 1000.0)
from workhorse.worker
where job_type = any (worker.types)
order by worker.started_at desc
limit 1
$$;

-- Until when a job that is cancelled now stays, as the handler on the node that started last says; null for the default.
create function workhorse.cancelled_until(job_type text, at timestamptz) returns timestamptz
language sql stable
as $$
select at + pg_catalog.make_interval(secs => cast(worker.cancelled_retention_ms ->> job_type as bigint) / 1000.0)
from workhorse.worker
where job_type = any (worker.types)
order by worker.started_at desc
limit 1
$$;

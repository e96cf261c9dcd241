-- Returns when a job first became due, which is its position in the queue: job.due_at if that is stored, or else the
-- latest of its acceptance, its requested time, and the end of its delay or debounce window.
-- Locks nothing.
-- This is a stored function because retries, replacements and bulk actions must order jobs alike.
create function workhorse.first_due_at(job workhorse.job) returns timestamptz
language sql stable
as $$
  select coalesce(job.due_at, greatest(
    job.created_at,
    job.run_at,
    job.created_at + cast(job.options ->> 'delay' as bigint) * interval '1 millisecond',
    case when job.key_mode like '%debounce%' then job.key_expires_at end
  ))
$$;

-- Returns when a job took its place in the queue: at its acceptance or, if it was delayed, when it became due.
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

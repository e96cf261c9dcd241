-- Returns the jobs that depend on a job, each with the kind of its dependency, such as 'after'. Includes the dependents
-- of earlier jobs whose work this job has taken over, for example as their redrive (see stands_for).
-- Locks nothing. Indexes: job_link_job_idx, job_pk, job_newer_idx.
-- This is a stored function because recovery and retention must find the same dependents.
create function workhorse.links_to(of_job uuid) returns table (waiter_id uuid, kind text)
language sql stable
as $$
  select link.waiter_id, link.kind
  from unnest(case
    -- Most jobs have taken over from no other job, so check that before calling stands_for.
    when (select redrive_of is not null from workhorse.job where id = of_job)
      or (select true from workhorse.job where newer_id = of_job limit 1)
    then workhorse.stands_for(of_job)
    else array[of_job]
  end) as linked (id)
  cross join lateral (select waiter_id, kind from workhorse.job_link where job_id = linked.id offset 0) as link
  -- Most job stores have no dependent jobs at all, and then nothing is looked up.
  where (select job_id from workhorse.job_waiter order by job_id limit 1) is not null
$$;

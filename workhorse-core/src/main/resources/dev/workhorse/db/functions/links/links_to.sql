-- Returns the links that lead to a job: those to itself, and those to the jobs that it stands for.
-- Locks nothing. Indexes: job_link_job_idx, job_pk, job_newer_idx.
-- A function because recovery and retention must find the same waiters.
create function workhorse.links_to(of_job uuid) returns table (waiter_id uuid, kind text)
language sql stable
as $$
  select link.waiter_id, link.kind
  from unnest(case
    -- Most jobs stand for no other, and are spared the call.
    when (select redrive_of is not null from workhorse.job where id = of_job)
      or (select true from workhorse.job where newer_id = of_job limit 1)
    then workhorse.stands_for(of_job)
    else array[of_job]
  end) as linked (id)
  cross join lateral (select waiter_id, kind from workhorse.job_link where job_id = linked.id offset 0) as link
  -- Most stores have no links.
  where (select job_id from workhorse.job_waiter order by job_id limit 1) is not null
$$;

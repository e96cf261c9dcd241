-- Returns a job and those of its ancestors that are still stored. The distance is 0 for the job itself and 1 for its
-- parent.
-- Locks nothing. Index: job_pk.
-- This is a stored function because several recovery statements need this recursion.
create function workhorse.lineage(of_job uuid) returns table (id uuid, distance integer)
language sql stable
as $$
  with recursive line as (
    select job.id, job.parent_id, 0 as distance
    from workhorse.job
    where job.id = of_job
    union all
    select parent.id, parent.parent_id, line.distance + 1
    from line
    cross join lateral (select job.id, job.parent_id from workhorse.job where job.id = line.parent_id limit 1) as parent
  )
  select line.id, line.distance from line
$$;

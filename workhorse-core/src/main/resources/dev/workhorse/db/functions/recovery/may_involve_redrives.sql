-- A cheap pre-check that returns whether any of the given jobs may be a redrive (a new job that repeats a dead letter),
-- or may be a dead letter that has one. Redrives are rare, so the function scans all redrives instead of looking up
-- each job. It stops and returns true once it has read as many redrives as there are given jobs.
-- Locks nothing. Index: job_redrive_request_uq.
-- This is a stored function because the functions with_relatives and bridge_successors both call it. It relies on the
-- caller's planner settings.
create function workhorse.may_involve_redrives(jobs uuid[]) returns boolean
language plpgsql stable strict
as $$
begin
  return (
    select count(*) = cardinality(jobs)
      or bool_or(redrive.id in (select unnest(jobs)) or redrive.redrive_of in (select unnest(jobs))) is true
    from (
      select job.id, job.redrive_of
      from workhorse.job
      where job.redrive_request is not null
      order by job.redrive_request
      limit cardinality(jobs)
    ) as redrive
  );
end
$$;

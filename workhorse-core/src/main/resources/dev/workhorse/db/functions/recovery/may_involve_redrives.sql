-- Returns whether any of the given jobs may be a redrive or have one. Redrives are rare, so it reads those instead of
-- the jobs. If there are as many redrives as jobs, it stops and returns true.
-- Locks nothing. Index: job_redrive_request_uq.
-- A function because with_relatives and bridge_successors share it. It relies on the caller's planner settings.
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

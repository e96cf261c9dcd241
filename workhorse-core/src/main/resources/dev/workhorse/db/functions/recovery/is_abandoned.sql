-- Returns whether a job should have been cancelled together with an ancestor that has since been cancelled, purged or
-- superseded by a newer request. A cancellation misses a descendant if that job, or a job between it and the ancestor,
-- had already failed. Such a dead letter must not be retried or redriven.
-- Locks nothing. Indexes: job_pk, job_run_pk, job_outcome_pk, job_event_pk.
-- This is a stored function because it is recursive, and recovery and retention share it.
create function workhorse.is_abandoned(of_job uuid) returns boolean
language plpgsql stable strict
set enable_seqscan = off
as $$
begin
  return coalesce((
    select case
      when job.abandoned or parent.state in ('cancelled', 'superseded') then true
      when parent.state = 'succeeded' then false
      when (select cancel_request is not null from workhorse.job_run where job_id = job.parent_id) then true
      when (select true from workhorse.job_event where job_id = job.parent_id and concat(kind) = 'purged' limit 1)
        then true
      else workhorse.is_abandoned(job.parent_id)
    end
    from workhorse.job
    left join workhorse.job_outcome as parent on parent.job_id = job.parent_id
    where job.id = of_job
      and job.cancel_with_parent
  ), false);
end
$$;

-- Returns the successor of a dead letter, but ignores its own redrives, because an operator who names a dead letter
-- may redrive it again.
-- Locks nothing. Indexes: job_pk, job_outcome_pk, job_event_pk.
-- A function because the views of a dead letter must name the job for which its redrive is refused.
create function workhorse.replaced_by(of_job uuid) returns uuid
language plpgsql stable strict
set enable_seqscan = off
as $$
begin
  if not exists (select from workhorse.taken_over_by(of_job) where redrive) then
    return workhorse.successor(of_job);
  end if;
  return (
    select coalesce(job.newer_id, workhorse.successor(workhorse.served_parent(job.parent_id, job.redrive_of)))
    from workhorse.job
    where job.id = of_job
  );
end
$$;

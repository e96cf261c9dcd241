-- Returns the newer job that has replaced a dead letter, or null. New jobs that an operator created to repeat the dead
-- letter (redrives) do not count here, as they do in the function successor, because an operator may redrive a single
-- dead letter more than once.
-- Locks nothing. Indexes: job_pk, job_outcome_pk, job_event_pk.
-- This is a stored function because the views of a dead letter must name the same job as the error that refuses its
-- redrive.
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

-- Returns whether a failed child job must be retried together with its failed parent. That is the case if both are dead
-- letters, and the parent either waited for this child, or failed at a step that awaits its children (see
-- failed_at_child). It is not the case if the parent's handler caught this child's failure.
-- When you ask about many children of one parent, pass parent_error, so that the error is read only once.
-- Locks nothing. Indexes: job_pk, job_outcome_pk, job_wait_pk.
-- This is a stored function because a retry and the check of its preconditions must agree on the children.
create function workhorse.blocks_parent(of_job uuid, parent_error jsonb default null) returns boolean
language plpgsql stable
set enable_seqscan = off
as $$
begin
  return exists (
    select
    -- Without "offset 0", the join on parent_id would let the planner read all of job_child_uq.
    from (select id, parent_id, child_name from workhorse.job where id = of_job offset 0) as job
    join workhorse.job_outcome as child on child.job_id = job.id
    join workhorse.job_outcome as parent on parent.job_id = job.parent_id
    where concat(child.state) = 'failed'
      and concat(parent.state) = 'failed'
      and (
        workhorse.failed_at_child(coalesce(parent_error, parent.error))
        or (select true from workhorse.job_wait where job_id = job.parent_id and name = job.child_name)
      )
      and not workhorse.wait_was_caught(
        job.parent_id, coalesce(parent_error, parent.error), job.child_name, child.finished_at
      )
  );
end
$$;

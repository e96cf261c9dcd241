-- Returns whether a job and its parent are both dead letters, and the parent cannot continue without this child. That
-- is so if the parent waited for it or failed at any of its children, unless the handler caught this child's failure.
-- When you ask about many children, pass parent_error to read it only once.
-- Locks nothing. Indexes: job_pk, job_outcome_pk, job_wait_pk.
-- A function because a retry and the check for its obstacles must agree on the children.
create function workhorse.blocks_parent(of_job uuid, parent_error jsonb default null) returns boolean
language plpgsql stable
set enable_seqscan = off
as $$
begin
  return exists (
    select
    -- Without the offset, the join on parent_id would let the planner read all of job_child_uq.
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

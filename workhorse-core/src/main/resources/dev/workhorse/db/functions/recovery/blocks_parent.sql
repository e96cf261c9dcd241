-- Returns whether a job and its parent are both dead letters, and the parent cannot continue without this child. A
-- parent that failed at one child also needs the failed children that it had not got to. A caller that asks
-- about many children can pass the parent's error.
create function workhorse.blocks_parent(of_job uuid, parent_error jsonb default null) returns boolean
language plpgsql stable
set enable_seqscan = off
as $$
begin
  return exists (
    select
    from workhorse.job
    join workhorse.job_outcome as child on child.job_id = job.id
    join workhorse.job_outcome as parent on parent.job_id = job.parent_id
    where job.id = of_job
      and concat(child.state) = 'failed'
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

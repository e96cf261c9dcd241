-- Checks whether retrying a dead letter is pointless because of one of its descendants. Returns null if the retry may
-- go ahead, or else the reason:
-- - child-lost: a child whose failure made the job fail was removed, cancelled or redriven as a new job, or its data
--   was erased;
-- - child-dismissed: an operator has dismissed a job that must be retried together with the dead letter;
-- - failure-job-open or compensated: a failure handler is unfinished or has undone steps (see the function
--   failure_state), for the dead letter or for a descendant that must be retried with it.
-- Dismissed jobs are allowed if with_dismissed is true. If named_job, the job that the operator asked to retry, is
-- dismissed itself, then it and its dismissed descendants are allowed too.
-- Locks nothing. Indexes: job_child_uq, job_pk, job_outcome_pk, checkpoint_pk, job_event_pk.
-- This is a stored function because it is recursive, and single and bulk recovery share it.
create function workhorse.child_obstacle(of_job uuid, named_job uuid, with_dismissed boolean) returns text
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  outcome record;
begin
  select
    error, error_type, dismissed, workhorse.failure_state(of_job) as failure_state,
    (select true from workhorse.checkpoint where job_id = of_job limit 1) as has_steps
  into outcome
  from workhorse.job_outcome
  where job_id = of_job and concat(state) = 'failed';
  with_dismissed := with_dismissed or (of_job = named_job and outcome.dismissed);
  if outcome.error_type = 'erased' then
    return 'child-lost';
  elsif outcome.failure_state is not null then
    return outcome.failure_state;
  elsif outcome.dismissed and not with_dismissed then
    return 'child-dismissed';
  elsif outcome.has_steps is null then
    -- Starting a child stores a checkpoint, so a job without checkpoints has no children.
    return null;
  end if;
  if exists (
    select
    from workhorse.fatal_children(outcome.error) as fatal (name)
    join workhorse.checkpoint on checkpoint.job_id = of_job and checkpoint.name = fatal.name
    where (select true from workhorse.job where id = checkpoint.child_id) is null
      or (
        select state = 'cancelled' or error_type = 'erased'
        from workhorse.job_outcome
        where job_id = checkpoint.child_id
      )
      or (select true from workhorse.job_event where job_id = checkpoint.child_id and kind = 'redriven' limit 1)
  ) then
    return 'child-lost';
  end if;
  return (
    select child.obstacle
    from (
      select case
        when workhorse.blocks_parent(job.id) and workhorse.successor(job.id) is null
        then workhorse.child_obstacle(job.id, named_job, with_dismissed)
      end as obstacle
      from workhorse.job
      where job.parent_id = of_job
        and (
          select dismissed or workhorse.failed_at_child(error)
            or (state = 'failed' and workhorse.failure_state(job_id) is not null)
          from workhorse.job_outcome
          where job_id = job.id
        )
      offset 0
    ) as child
    where child.obstacle is not null
    limit 1
  );
end
$$;

-- Returns why a retry of a dead letter would fail again at one of its descendants, or null. child-lost: a child that it
-- failed at was removed, cancelled, erased or redriven. child-dismissed: a job that it needs was dismissed. Dismissed
-- jobs are no obstacle with with_dismissed, or from named_job down if the operator named a dismissed job.
-- It also returns the failure_state of the dead letter, or of a descendant that it needs.
-- Locks nothing. Indexes: job_child_uq, job_pk, job_outcome_pk, checkpoint_pk, job_event_pk.
-- A function because it is recursive, and single and bulk recovery share it.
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
    -- Starting a child is a step.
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

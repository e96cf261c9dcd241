-- Checks whether failure handlers forbid retrying or redriving a dead letter. A failure job is the job that runs the
-- failure handler for a dead letter. Returns null if nothing forbids it, or else the reason:
-- - failure-job-closed: the dead letter is itself a failure job, and an operator has dismissed it or redriven it
--   (copied it to a new job). The job whose failure it handled may have run again since;
-- - failure-job-open: the job, an ancestor or a failed descendant has an unfinished failure job (see failure_state);
-- - compensated: a failure handler has undone steps of an ancestor. If it has undone the job's own steps, a redrive is
--   still allowed, and child_obstacle refuses only the retry.
-- Locks nothing. Indexes: job_pk, job_outcome_pk, job_failure_pk, job_child_uq.
-- This is a stored function because it is one rule of recovery_obstacle, and recursive.
create function workhorse.failure_obstacle(of_job uuid) returns text
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  own record;
begin
  select cast(options ->> 'failureOf' as uuid) as letter_id, parent_id, redrive_of into own
  from workhorse.job
  where id = of_job;
  if own.letter_id is not null and (
    (select dismissed from workhorse.job_outcome where job_id = of_job)
    or (select failure_job_id from workhorse.job_failure where job_id = own.letter_id) is distinct from of_job
  ) then
    return 'failure-job-closed';
  elsif (select true from workhorse.job_failure order by job_id limit 1) is null then
    return null;
  end if;
  return (
    with recursive failed (id) as (
      select of_job
      union all
      select child.id
      from failed
      cross join lateral (
        select job.id
        from workhorse.job
        where job.parent_id = failed.id
          and (select state = 'failed' from workhorse.job_outcome where job_id = job.id)
        offset 0
      ) as child
    )
    select obstacle.name
    from (
      select nullif(workhorse.failure_state(failed.id), 'compensated') from failed
      union all
      select workhorse.failure_state(line.id)
      from (select workhorse.served_parent(own.parent_id, own.redrive_of) as id offset 0) as parent
      cross join lateral workhorse.lineage(parent.id) as line
    ) as obstacle (name)
    where obstacle.name is not null
    limit 1
  );
end
$$;

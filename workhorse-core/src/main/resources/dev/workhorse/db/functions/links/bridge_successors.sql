-- Keeps dependencies between jobs resolvable when retention is about to delete the given jobs. A job may depend on an
-- earlier job that failed or was replaced, and whose work one of the given jobs (its "successor") has taken over, as a
-- new job that repeats it (a redrive) or as a newer request with the same key. Before that successor is deleted, the
-- earlier job is updated so that the chain stays intact: if the work has succeeded, its job_outcome.successor_succeeded
-- is set. Otherwise its job.newer_id, which points to the successor, is changed to the job that now does the work.
-- Returns the jobs that may be deleted. These are the given jobs, except the successors of an earlier job that is
-- locked and so could not be updated. One lookup first checks whether any of the jobs can have an earlier job, which
-- keeps the usual case cheap.
-- The caller has locked the jobs. Locks the earlier jobs and their outcomes, and skips locked ones.
-- Indexes: job_pk, job_newer_idx, job_outcome_pk, job_redrive_request_uq.
-- This is a stored function because it loops, and runs before the caller's deletes. It relies on the caller's planner
-- settings.
create function workhorse.bridge_successors(removing uuid[]) returns uuid[]
language plpgsql volatile strict
as $$
declare
  low uuid := (select id from unnest(removing) as given (id) order by id limit 1);
  high uuid := (select id from unnest(removing) as given (id) order by id desc limit 1);
  any_newer boolean := (select true from workhorse.job where newer_id between low and high order by newer_id limit 1);
  any_redrive boolean := workhorse.may_involve_redrives(removing);
  successor record;
  earlier uuid[];
begin
  for successor in
    select distinct given.id, target.id as target_id, target.state
    from unnest(removing) as given (id)
    cross join lateral (
      select job.redrive_of as id
      from workhorse.job
      where any_redrive and job.id = given.id and job.redrive_of is not null
      union all
      select job.id from workhorse.job where any_newer and job.newer_id = given.id and job.parent_id is null
      offset 0
    ) as before
    cross join lateral (select * from workhorse.link_target(given.id) offset 0) as target
    where (any_redrive or any_newer) and case when (before.id in (select unnest(removing))) is not true then
      (select state in ('failed', 'superseded') from workhorse.job_outcome where job_id = before.id)
    end
  loop
    continue when successor.state is distinct from 'succeeded' and successor.target_id = successor.id;
    earlier := array(select unnest(workhorse.stands_for(successor.id)) except select unnest(removing));
    if exists (
      select
      from unnest(earlier) as given (id)
      where case
        when (select true from workhorse.job_outcome where job_id = given.id) is null then false
        when (select true from workhorse.job where job.id = given.id for no key update skip locked) is null then true
        else (select true from workhorse.job_outcome where job_id = given.id for no key update skip locked) is null
      end
    ) then
      removing := array(select unnest(removing) except select unnest(workhorse.stands_for(successor.target_id)));
    elsif successor.state = 'succeeded' then
      update workhorse.job_outcome set successor_succeeded = true where job_id = any (earlier);
    else
      update workhorse.job set newer_id = successor.target_id where id = any (earlier) and newer_id = successor.id;
    end if;
  end loop;
  return removing;
end
$$;

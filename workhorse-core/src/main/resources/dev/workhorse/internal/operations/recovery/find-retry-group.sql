-- Lists the jobs that an operator's retry of the given dead letters covers. Besides those dead letters, these are:
-- - the ancestors that failed because of them and can continue;
-- - the failed descendants without which any of these jobs cannot continue;
-- - the dependents that failed because of any of these jobs, at any depth, unless another job has taken over their work
--   or their failure handler prevents a retry.
-- Dismissed jobs are left out, except the job :named_id and the descendants that it needs. :named_id is the dismissed
-- job that an operator has explicitly asked to retry, or else the nil UUID.
-- Each job is visited once, however many of its relatives are given. Writing "(... in ...) is true" makes the planner
-- use a hash table for that test.
-- Locks: none.
-- Indexes: job_pk, job_child_uq, job_outcome_pk, job_link_job_idx.
with recursive line as (
  select job.*
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (select id, parent_id from workhorse.job where job.id = given.id limit 1) as job
  union
  select parent.*
  from line
  cross join lateral (select id, parent_id from workhorse.job where job.id = line.parent_id limit 1) as parent
),
-- The failed children without which their parent cannot continue, if that parent can be retried.
needed as materialized (
  select child.id
  from (select parent_id, array_agg(id) as ids from line where parent_id is not null group by parent_id) as siblings
  -- The parent's error can be large, since it names every failed child. So it is read once for all children.
  cross join lateral (
    select error - 'fatalChildren' as error
    from workhorse.job_outcome
    where job_id = siblings.parent_id
      and case when concat(state) = 'failed' then
        not workhorse.is_abandoned(job_id) and workhorse.child_obstacle(job_id, :named_id, false) is null
      end
    offset 0
  ) as parent
  cross join unnest(siblings.ids) as child (id)
  where workhorse.blocks_parent(child.id, parent.error)
),
climbed (id) as (
  select unnest(cast(:ids as uuid[]))
  union
  select (select job.parent_id from workhorse.job where job.id = climbed.id)
  from climbed
  where (climbed.id in (select needed.id from needed)) is true
),
family as (
  select climbed.id, climbed.id = :named_id as named
  from climbed
  where (climbed.id in (select needed.id from needed)) is not true
  union
  select child.id, family.named or child.id = :named_id
  from family
  cross join lateral (
    select error - 'fatalChildren' as error
    from workhorse.job_outcome
    where job_id = family.id
      and (select true from workhorse.job where job.parent_id = family.id limit 1)
    offset 0
  ) as parent
  cross join lateral (
    select job.id
    from workhorse.job
    where job.parent_id = family.id
      and case when workhorse.blocks_parent(job.id, parent.error) then
        workhorse.successor(job.id) is null
        and (
          family.named
          or job.id = :named_id
          or not (select dismissed from workhorse.job_outcome where job_id = job.id)
        )
      end
    offset 0
  ) as child
),
member (id) as (
  select family.id from family
  union
  select link.waiter_id
  from member
  cross join lateral workhorse.links_to(member.id) as link
  where case when link.kind = 'after' then (
    select error_type = 'prerequisite-failed' and not dismissed and workhorse.successor(job_id) is null
      and workhorse.failure_state(job_id) is null
    from workhorse.job_outcome
    where job_id = link.waiter_id
  ) end
)
select member.id
from member
order by (member.id in (select family.id from family)) desc, member.id

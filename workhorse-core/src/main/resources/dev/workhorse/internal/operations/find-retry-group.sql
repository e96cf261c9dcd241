-- Finds the dead letters that are retried together with one: the ancestors that failed because of it and can continue,
-- and all failed descendants that any of these need. A dismissed descendant is included only if it is the named job, or
-- is below a named job that was dismissed too. Locks nothing. Indexes: job_pk, job_child_uq, job_outcome_pk.
with recursive top as (
  select line.id
  from workhorse.lineage(:id) as line
  where not workhorse.blocks_parent(line.id)
    or (
      select workhorse.is_abandoned(job.parent_id) or workhorse.child_obstacle(job.parent_id, :id, false) is not null
      from workhorse.job
      where job.id = line.id
    )
  order by line.distance
  limit 1
),
member as (
  select top.id, top.id = :id as named from top
  union all
  select child.id, member.named or child.id = :id
  from member
  cross join lateral (
    select job.id
    from workhorse.job
    where job.parent_id = member.id
      and case when workhorse.blocks_parent(job.id) then
        workhorse.successor(job.id) is null
        and (
          job.id = :id
          or not (select dismissed from workhorse.job_outcome where job_id = job.id)
          or (member.named and (select dismissed from workhorse.job_outcome where job_id = :id))
        )
      end
    offset 0
  ) as child
)
select member.id from member order by member.id

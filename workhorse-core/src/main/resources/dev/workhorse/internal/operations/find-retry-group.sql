-- Finds the dead letters that are retried together with one: the ancestors that failed because of it, unless they were
-- dismissed, and all failed descendants that any of these need, unless they were redriven. Locks nothing.
-- Indexes: job_pk, job_child_uq, job_outcome_pk.
with recursive top as (
  select line.id
  from workhorse.lineage(:id) as line
  where not workhorse.blocks_parent(line.id)
    or (
      select parent.dismissed
      from workhorse.job
      join workhorse.job_outcome as parent on parent.job_id = job.parent_id
      where job.id = line.id
    )
  order by line.distance
  limit 1
),
member as (
  select top.id from top
  union all
  select child.id
  from member
  cross join lateral (
    select job.id
    from workhorse.job
    where job.parent_id = member.id
      and case when workhorse.blocks_parent(job.id) then workhorse.successor(job.id) is null end
    offset 0
  ) as child
)
select member.id from member order by member.id

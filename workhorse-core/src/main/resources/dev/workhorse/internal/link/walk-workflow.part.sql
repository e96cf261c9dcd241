-- Walks from the job :workflow_id to its parent, children, prerequisites and dependents, and on from those. A job that
-- another one has taken over from leads to that job. Needs "with recursive".
-- Defines walk (id, to_id, kind), nearest first. A row without a kind is a job, which may have been removed. Any other
-- row is an edge from a prerequisite to its waiter, or from a parent to its child. Read it with a limit, which then
-- bounds the work for both.
walk (id, to_id, kind) as (
  select job.id, cast(null as uuid), cast(null as text) from workhorse.job where job.id = :workflow_id
  union
  select found.*
  from walk
  cross join lateral (
    select parent.id, parent.id, walk.id, 'child'
    from (
      select case when redrive_of is null then parent_id else workhorse.served_parent(parent_id, redrive_of) end as id
      from workhorse.job
      where job.id = walk.id
      offset 0
    ) as parent
    where (select true from workhorse.job where job.id = parent.id)
    union all
    select child.id, walk.id, child.id, 'child'
    from workhorse.job
    cross join lateral workhorse.link_target(job.id) as child
    where job.parent_id = walk.id
    union all
    select link.job_id, link.job_id, walk.id, link.kind from workhorse.links_of(walk.id) as link
    union all
    select waiter.id, walk.id, waiter.id, link.kind
    from workhorse.links_to(walk.id) as link
    cross join lateral workhorse.link_target(link.waiter_id) as waiter
    -- The links of a removed waiter stay until its next check.
    where (select true from workhorse.job where job.id = waiter.id)
    offset 0
  ) as edge (other_id, from_id, to_id, kind)
  cross join lateral (
    values (edge.other_id, cast(null as uuid), cast(null as text)), (edge.from_id, edge.to_id, edge.kind)
  ) as found
  where walk.kind is null
)

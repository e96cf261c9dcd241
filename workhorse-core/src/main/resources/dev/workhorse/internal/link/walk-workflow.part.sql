-- Collects the graph of the workflow around the job :workflow_id, by recursively following parents, children,
-- prerequisites and dependents. If a job was replaced by a newer one, or was rerun as a new job after it failed, the
-- graph has that successor instead. The statement must begin with "with recursive".
-- Defines walked (id, to_id, kind, twins, weight), nearest rows first:
-- - A row whose kind is null is a job. It may have been removed, and may appear twice. If twins is set, the row
--   represents all those interchangeable jobs (see fold_twins).
-- - Any other row is an edge from a prerequisite to its dependent, or from a parent to its child.
-- weight is the number of jobs or edges that a row counts for. The walk stops once the weights add up to :max_walked.
walk (id, to_id, kind, twins, weight) as (
  select job.id, cast(null as uuid), cast(null as text), cast(null as uuid[]), 1
  from workhorse.job
  where job.id = :workflow_id
  union
  select found.*
  from walk
  cross join lateral (
    select parent.id, true, 'child', cast(null as uuid[]), false
    from (
      select case when redrive_of is null then parent_id else workhorse.served_parent(parent_id, redrive_of) end as id
      from workhorse.job
      where job.id = walk.id
      offset 0
    ) as parent
    where (select true from workhorse.job where job.id = parent.id)
    union all
    select other.id, near.earlier, near.kind, twin.twins, near.cut
    from (
      select earlier, kind, array_agg(id) as ids, sum(count(*)) over () = :max_walked as cut
      from (
        select false as earlier, 'child' as kind, job.id from workhorse.job where job.parent_id = walk.id
        union all
        select true, link.kind, link.job_id from workhorse.job_link as link where link.waiter_id = walk.id
        union all
        select false, link.kind, link.waiter_id from workhorse.links_to(walk.id) as link
        limit :max_walked
      ) as tie
      group by earlier, kind
    ) as near
    -- The threshold here and the one passed to fold_twins are both 100, so the same jobs are collapsed from whichever
    -- side the walk reaches them.
    cross join lateral (
      select unnest(near.ids) as id, cast(null as uuid[]) as twins where cardinality(near.ids) <= 100
      union all
      select *
      from workhorse.fold_twins(
        near.ids, :workflow_id, case when near.earlier and near.kind = 'member' then walk.id end, 100, :max_walked
      )
      where cardinality(near.ids) > 100
    ) as twin
    cross join lateral workhorse.link_target(twin.id) as other
    -- Skip dependents that were removed: their job_link rows stay until the next dependency check.
    where near.cut or near.earlier or near.kind = 'child' or (select true from workhorse.job where job.id = other.id)
    offset 0
  ) as edge (other_id, earlier, kind, twins, cut)
  cross join lateral (
    values
      (
        case when edge.earlier then edge.other_id else walk.id end,
        case when edge.earlier then walk.id else edge.other_id end, edge.kind, cast(null as uuid[]), 1
      ),
      (
        edge.other_id, cast(null as uuid), cast(null as text), edge.twins,
        case when edge.cut then :max_walked else coalesce(cardinality(edge.twins), 1) end
      )
  ) as found
  where walk.kind is null
),
walked as materialized (
  select id, to_id, kind, twins, weight
  from (select *, generate_series(1, weight) as unit from walk limit :max_walked) as counted
  where unit = 1
)

-- For each given job, finds its parent job, or the job that emitted the event that created it. Repeats that for the
-- jobs found, up to :max_levels levels.
-- Locks: none.
-- Indexes: job_pk.
with recursive link as (
  select cast(null as uuid) as id, given.id as ancestor_id, false as is_child, 0 as level
  from unnest(cast(:ids as uuid[])) as given (id)
  union
  select job.id, job.ancestor_id, job.is_child, link.level + 1
  from link
  cross join lateral (
    select
      job.id, coalesce(job.parent_id, cast(job.event ->> 'emittedBy' as uuid)) as ancestor_id,
      job.parent_id is not null as is_child
    from workhorse.job
    where job.id = link.ancestor_id
    limit 1
  ) as job
  where job.ancestor_id is not null
    and link.level < :max_levels
)
select distinct id, ancestor_id, is_child from link where id is not null

-- Lists the dead letters that are retried together with a job: the ancestors that failed because of it and can
-- continue, and the failed descendants that any of them needs. A dismissed descendant is included only if it is the
-- given job, or if it lies below the given job and that is dismissed too. blocked_parent is the first ancestor that
-- needs the group but cannot continue, if any.
-- Locks: none.
-- Indexes: job_pk, job_child_uq, job_outcome_pk.
with recursive top as (
  select line.id, case when parent.blocked then job.parent_id end as blocked_parent
  from (select line.id from workhorse.lineage(:id) as line order by line.distance offset 0) as line
  cross join lateral (select job.parent_id from workhorse.job where job.id = line.id limit 1) as job
  cross join lateral (
    -- null if no parent needs this job
    select case
      when job.parent_id = any (cast(:blocked_parents as uuid[])) then true
      when workhorse.blocks_parent(line.id)
      then workhorse.is_abandoned(job.parent_id) or workhorse.child_obstacle(job.parent_id, :id, false) is not null
    end as blocked
    offset 0
  ) as parent
  where parent.blocked is not false
  limit 1
),
member as (
  select top.id, top.id = :id as named from top
  union all
  select child.id, member.named or child.id = :id
  from member
  -- The error names every failed child, so it is read once for all of them.
  cross join lateral (
    select error - 'fatalChildren' as error from workhorse.job_outcome where job_id = member.id offset 0
  ) as parent
  cross join lateral (
    select job.id
    from workhorse.job
    where job.parent_id = member.id
      and case when workhorse.blocks_parent(job.id, parent.error) then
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
select member.id, top.blocked_parent from member cross join top order by member.id

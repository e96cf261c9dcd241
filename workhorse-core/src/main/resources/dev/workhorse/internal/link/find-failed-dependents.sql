-- Finds the dead letters that failed because of these jobs, at any depth, unless they were dismissed or redriven.
-- Locks: none.
-- Indexes: job_link_job_idx, job_outcome_pk.
with recursive failed (id, dependent) as (
  select unnest(cast(:ids as uuid[])), false
  union
  select link.waiter_id, true
  from failed
  cross join lateral unnest(workhorse.stands_for(failed.id)) as linked (id)
  cross join lateral (
    select job_link.waiter_id
    from workhorse.job_link
    where job_link.job_id = linked.id
      and job_link.kind = 'after'
      and (
        select error_type = 'prerequisite-failed' and not dismissed and workhorse.successor(job_id) is null
        from workhorse.job_outcome
        where job_id = job_link.waiter_id
      )
    offset 0
  ) as link
)
select failed.id as job_id from failed where failed.dependent order by failed.id

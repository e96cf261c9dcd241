-- Lists a job and, if it has failed, the other dead letters whose work its copy does again: its descendants, and the
-- jobs that have started one of them over (redrives).
-- Locks: none.
-- Indexes: job_child_uq, job_event_pk, job_outcome_pk.
with recursive family (id) as (
  select job_id from workhorse.job_outcome where job_id = :id and concat(state) = 'failed'
  union
  select relative.id
  from family
  cross join lateral (
    select id from workhorse.job where job.parent_id = family.id
    union all
    select cast(details ->> 'as' as uuid) from workhorse.job_event where job_id = family.id and kind = 'redriven'
    offset 0
  ) as relative
)
select cast(:id as uuid) as id
union
select id from family where (select state = 'failed' from workhorse.job_outcome where job_id = family.id)

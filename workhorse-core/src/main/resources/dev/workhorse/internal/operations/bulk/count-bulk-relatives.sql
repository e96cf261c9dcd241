-- Stores how many unselected jobs a bulk action will change, and returns the action. For a cancel or a purge, these are
-- the live children and dependents that end with the selected jobs. For a retry, they are in the list :notes_id.
-- Locks: the action.
-- Indexes: bulk_action_pk, bulk_action_job_id_idx, job_child_uq, job_link_job_idx, job_run_pk.
with recursive affected as (
  select job_id from workhorse.bulk_action_job where action_id = :id and :removes
  union
  select child.id
  from affected
  cross join lateral (
    select job.id
    from workhorse.job
    where job.parent_id = affected.job_id
      and job.cancel_with_parent
    union all
    select job_link.waiter_id
    from workhorse.job_link
    where job_link.job_id = affected.job_id and job_link.kind = 'after'
    offset 0
  ) as child
  where (select true from workhorse.job_run where job_run.job_id = child.id)
),
noted as (
  delete from workhorse.bulk_action_job where action_id = :notes_id returning job_id
)
update workhorse.bulk_action
set relatives = greatest(0, (select count(*) from affected) - total) + (
  select count(*)
  from noted
  where (select true from workhorse.bulk_action_job where action_id = :id and job_id = noted.job_id limit 1) is null
)
where id = :id
returning *

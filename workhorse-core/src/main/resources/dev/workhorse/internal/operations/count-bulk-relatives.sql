-- Stores how many jobs change with the selected ones: the given ones, and the live descendants that end with their
-- parents. Locks the action. Indexes: bulk_action_pk, bulk_action_job_pk, job_child_uq, job_run_pk.
with recursive affected as (
  select job_id from workhorse.bulk_action_job where action_id = :id and :kind in ('cancel', 'purge')
  union
  select child.id
  from affected
  cross join lateral (
    select job.id
    from workhorse.job
    where job.parent_id = affected.job_id
      and job.cancel_with_parent
      and (select true from workhorse.job_run where job_run.job_id = job.id)
    offset 0
  ) as child
)
update workhorse.bulk_action
set relatives = :retried_relatives + greatest(0, (select count(*) from affected) - total)
where id = :id
returning *

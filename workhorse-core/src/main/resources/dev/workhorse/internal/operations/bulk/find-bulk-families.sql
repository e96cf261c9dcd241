-- Lists the jobs of a bulk action that may have relatives: those with a parent, a child or a link, and those that a
-- redrive created.
-- Locks: none.
-- Indexes: bulk_action_job_pk, job_pk, job_child_uq, job_link_pk, job_link_job_idx.
select selected.job_id
from workhorse.bulk_action_job as selected
where selected.action_id = :id
  and (
    (select coalesce(job.parent_id, job.redrive_of) is not null from workhorse.job where job.id = selected.job_id)
    or (select true from workhorse.job where job.parent_id = selected.job_id limit 1)
    or (select true from workhorse.job_link where job_link.job_id = selected.job_id limit 1)
    or (select true from workhorse.job_link where job_link.waiter_id = selected.job_id limit 1)
  )

-- Finds the selected jobs that have a parent or children. Locks nothing.
-- Indexes: bulk_action_job_pk, job_pk, job_child_uq.
select selected.job_id
from workhorse.bulk_action_job as selected
where selected.action_id = :id
  and (
    (select job.parent_id is not null from workhorse.job where job.id = selected.job_id)
    or (select true from workhorse.job where job.parent_id = selected.job_id limit 1)
  )

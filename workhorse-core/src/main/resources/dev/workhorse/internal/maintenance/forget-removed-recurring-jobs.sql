-- Forgets removed recurring jobs whose last job is gone, a bounded number at a time. The table is small. Index: job_pk.
delete from workhorse.removed_recurring_job
where removed_recurring_job.name in (
  select removed.name
  from workhorse.removed_recurring_job as removed
  where (select true from workhorse.job where job.id = removed.last_job_id) is null
  limit :most
  for update skip locked
)

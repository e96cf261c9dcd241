-- Deletes up to :max_rows records of removed recurring jobs. A record is needed only while its last job is stored.
-- Locks: the records; skips locked ones.
-- Index: job_pk; it scans removed_recurring_job, which is small.
delete from workhorse.removed_recurring_job
where removed_recurring_job.name in (
  select removed.name
  from workhorse.removed_recurring_job as removed
  where (select true from workhorse.job where job.id = removed.last_job_id) is null
  limit :max_rows
  for update skip locked
)

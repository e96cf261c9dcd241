-- Deletes up to :max_rows rows of removed_recurring_job that are no longer needed. Such a row remembers the last job of
-- a deleted schedule, and is needed only while that job is stored.
-- Locks: the deleted rows; skips locked ones.
-- Index: job_pk; it scans removed_recurring_job, which is small.
delete from workhorse.removed_recurring_job
where removed_recurring_job.name in (
  select removed.name
  from workhorse.removed_recurring_job as removed
  where (select true from workhorse.job where job.id = removed.last_job_id) is null
  limit :max_rows
  for update skip locked
)

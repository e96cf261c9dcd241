-- Deletes up to :max_rows of the job_event rows that record who purged a job. These rows outlive their job, and are
-- kept for the retention of failed jobs, by default 14 days.
-- Locks: the deleted rows; skips locked ones.
-- Index: job_event_purged_idx.
with old as materialized (
  select job_event.job_id, job_event.id
  from workhorse.job_event
  where job_event.kind = 'purged'
    and job_event.at < (select workhorse.clock() - retention.failed from workhorse.retentions(true) as retention)
  limit :max_rows
  for update skip locked
)
delete from workhorse.job_event
using old
where job_event.job_id = old.job_id
  and job_event.id = old.id

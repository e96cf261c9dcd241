-- Deletes up to :max_rows of the job_event rows that record who purged a job. These rows outlive their job, and are
-- kept as long as failed jobs are.
-- Locks: the deleted rows; skips locked ones.
-- Index: job_event_purged_idx.
with old as materialized (
  select job_event.job_id, job_event.id
  from workhorse.job_event
  where job_event.kind = 'purged'
    and job_event.at < (select workhorse.clock()) - make_interval(secs => :retention_ms / 1000.0)
  limit :max_rows
  for update skip locked
)
delete from workhorse.job_event
using old
where job_event.job_id = old.job_id
  and job_event.id = old.id

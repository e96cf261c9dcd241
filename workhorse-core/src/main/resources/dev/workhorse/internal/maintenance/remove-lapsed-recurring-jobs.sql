-- Deletes up to :max_rows recurring jobs that no node has declared for :retention_ms. It keeps paused ones, so that
-- they are still paused if a node declares them again.
-- Locks: the recurring jobs; skips locked ones.
-- Index: recurring_job_pk; it scans that table to find them.
delete from workhorse.recurring_job
where recurring_job.name in (
  select lapsed.name
  from workhorse.recurring_job as lapsed
  where lapsed.declared_until < (select workhorse.clock()) - make_interval(secs => :retention_ms / 1000.0)
    and lapsed.paused is null
  limit :max_rows
  for update skip locked
)

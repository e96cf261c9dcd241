-- Deletes up to :max_rows old records that a job type awaits an event. A type that still does has a newer record.
-- Locks: the records; skips locked ones.
-- Index: awaited_event_age_idx.
delete from workhorse.awaited_event
where awaited_event.ctid = any (array(
  select old.ctid
  from workhorse.awaited_event as old
  where old.awaited_at < (select workhorse.clock()) - make_interval(secs => :retention_ms / 1000.0)
  order by old.awaited_at
  limit :max_rows
  for update skip locked
))

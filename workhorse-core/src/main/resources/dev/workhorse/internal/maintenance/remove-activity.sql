-- Deletes up to :max_rows per-minute activity counts whose retention is over.
-- Locks: the deleted rows.
-- Index: activity_pk.
delete from workhorse.activity
where (minute, queue, kind) in (
  select minute, queue, kind
  from workhorse.activity
  where minute < (select workhorse.clock()) - make_interval(secs => :retention_ms / 1000.0)
  order by minute, queue, kind
  limit :max_rows
)

-- Deletes up to :max_rows counts that are more than two hours old.
-- Locks: the deleted rows.
-- Index: activity_pk.
delete from workhorse.activity
where (minute, queue, kind) in (
  select minute, queue, kind
  from workhorse.activity
  where minute < (select workhorse.clock()) - interval '2 hours'
  order by minute, queue, kind
  limit :max_rows
)

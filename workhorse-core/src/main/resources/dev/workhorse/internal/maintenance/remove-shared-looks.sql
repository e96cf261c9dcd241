-- Deletes up to :max_rows looks at the issues that no node uses any more.
-- Locks: the deleted rows.
-- Indexes: none; shared_look has three rows for each database user.
delete from workhorse.shared_look
where (name, role) in (
  select name, role
  from workhorse.shared_look
  where begun_at < (select workhorse.clock()) - make_interval(secs => :retention_ms / 1000.0)
  limit :max_rows
)

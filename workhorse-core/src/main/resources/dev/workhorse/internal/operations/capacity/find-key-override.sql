-- Returns the override with an id, unless it has ended or was replaced. It may read all overrides, but no other row.
-- Locks: none.
-- Index: key_limit_end_idx.
\ir key-overrides.part.sql
  and override_audit ->> 'id' = :id
order by override_until desc
limit 1

-- Returns the override of the limits of a concurrency key in a queue, unless it has ended.
-- Locks: none.
-- Index: key_limit_pk.
\ir key-overrides.part.sql
  and concurrency_key = :key and queue = :queue

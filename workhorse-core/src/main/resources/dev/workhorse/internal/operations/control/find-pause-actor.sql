-- Finds who has paused a type or a concurrency key.
-- Locks: none.
-- Index: part_pause_pk.
select paused_by
from workhorse.part_pause
where (queue, type, concurrency_key) = (:queue, :type, :key)

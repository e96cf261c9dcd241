-- Moves the latest starts of a queue and of some of its keys to the current time, because their handlers began later
-- than they were claimed.
-- Locks: the advisory locks of the queue, then of the keys.
-- Index: start_log_pk.
select workhorse.postpone_starts(:queue, :keys, cast(:since as timestamptz))

-- Counts the latest starts of a queue and of some of its keys from now. Locks the queue, then the keys.
-- Index: start_log_pk.
select workhorse.postpone_starts(:queue, :keys, cast(:since as timestamptz))

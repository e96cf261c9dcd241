-- Rate limits count a job as started when it is claimed. This corrects start_log when handlers began later than that:
-- it sets the starts logged since :since, for a queue and the given concurrency keys, to the current time.
-- Locks: the advisory locks of the queue, then of the keys.
-- Index: start_log_pk.
select workhorse.postpone_starts(:queue, :keys, cast(:since as timestamptz))

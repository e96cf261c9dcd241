-- Decides the requests of a batch whose keys are held. No two requests may have the same key. Each decision has its own
-- part, but together they are one statement, so no lock is held across a round trip.
-- Returns one row for each request, in their order: its outcome, or 'held' with the holder to compare it with. The
-- outcome is null if the key is free, or its holder is busy or has just changed. All jobs of a batch join their queues
-- at one time.
-- Locks: the holders, then their runs; skips locked ones, for which lock-and-decide-held.sql waits. Ending a run waits
-- up to :max_wait for its steps. A request that is only a repeat locks and writes nothing.
-- Indexes: job_key_hash_uq, job_pk, job_run_pk, job_outcome_pk.
\ir decide-held/decide.part.sql

-- Waits for the rows that decide-held.sql may change. The lock of a holder stays even if it has lost its key meanwhile.
-- Locks: the holders, then their runs, each in the order of the key hashes, and waits up to :max_wait for each.
-- Indexes: job_key_hash_uq, job_run_pk.
\ir decide-held/lock.part.sql

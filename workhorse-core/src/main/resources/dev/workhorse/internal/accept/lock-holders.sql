-- Waits for and locks the jobs that own the keys of the given enqueue requests, so that decide-held.sql can then change
-- them. A job stays locked even if it lost its key during the wait.
-- Locks: the owners' job rows, then their job_run rows, each in the order of the key hashes, and waits up to :max_wait
-- for each.
-- Indexes: job_key_hash_uq, job_run_pk.
\ir decide-held/lock.part.sql

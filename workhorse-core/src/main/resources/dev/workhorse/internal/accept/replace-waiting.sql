-- Gives a newer request to the job that holds its key, if that job was never claimed and its window is still open: the
-- fast form of decide-held.sql. Returns the job; a null id if the job is locked or has just changed; or no row in any
-- other case, which decide-held.sql then decides.
-- Locks: the job, unless it is locked; then its run, and waits up to :max_wait for that. Reads the clock between them.
-- Indexes: job_key_hash_uq, job_run_pk.
\ir replace-waiting.part.sql

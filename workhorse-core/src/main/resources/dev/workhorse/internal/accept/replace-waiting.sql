-- Replaces the content of a job with a newer request of the same dedupe or debounce key, if the job was never claimed
-- and is for the same work, and its debounce window, if any, is still open. This is a faster special case of
-- decide-held.sql, which handles any request whose key is already in use.
-- Returns the job's id if it was replaced, and a null id if the job is locked or has just changed. In any other case it
-- returns no row, and the caller looks the key up.
-- Locks: the job row, skipping it if it is locked; then the job_run row, waiting up to :max_wait. Reads the current
-- time after it has locked the job row, and before it locks the job_run row.
-- Indexes: job_key_hash_uq, job_run_pk.
\ir replace-waiting.part.sql

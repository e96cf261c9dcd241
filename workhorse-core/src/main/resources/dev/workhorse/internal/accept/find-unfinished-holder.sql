-- Finds the unfinished job that owns a key, for idempotency keys that stay reserved until their job ends (mode
-- while-unfinished). This lookup is separate from find-holder.sql, so that requests with other keys never read the
-- table job_run.
-- Locks: none.
-- Indexes: job_key_hash_uq, job_run_pk.
select id as job_id, key_fingerprint
from workhorse.job
where key_hash = :key_hash
  and
    \ir ../key/held-while-unfinished.part.sql

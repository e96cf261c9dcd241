-- Finds the job that owns an idempotency key that stays reserved until its job ends (mode while-unfinished). The key's
-- state is "held" until then. This lookup is separate from find-holder.sql, so that repeats of other keys never read
-- the table job_run.
-- Locks: none.
-- Indexes: job_key_hash_uq, job_run_pk.
select id as job_id, key_fingerprint,
  case
    when
      \ir ../key/held-while-unfinished.part.sql
    then 'held'
    else 'lapsed'
  end as state
from workhorse.job
where key_hash = :key_hash

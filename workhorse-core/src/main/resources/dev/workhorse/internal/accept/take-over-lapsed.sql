-- Enqueues one job whose key another job still has but no longer holds, usually because that job has ended. This is a
-- faster special case of decide-held.sql, for a key that comes back.
-- Returns the time until the new job is due. Returns no row and writes nothing if no job has the key, if the key has
-- not lapsed, or if its job is locked or has just changed.
-- Locks: the old job, skipping it if it is locked.
-- Indexes: job_key_hash_uq, job_pk, job_run_pk.
with
\ir request.part.sql,
judged as materialized (
  select
    1 as ord, owner.id, 'free' as decision, cast(null as text) as fate, owner.at, owner.at as placed_at,
    owner.at as opens_at
  from request
  cross join (
    \ir owner.part.sql
  ) as owner
  where case
    when
      \ir key-has-lapsed.part.sql
    then (
      select true from workhorse.job where job.ctid = owner.row_id and job.xmin = owner.version
      for no key update skip locked
    )
  end
),
\ir decide-held/take-over.part.sql
select extract(epoch from started.run_at - started.placed_at) * 1000 as delay_ms
from started

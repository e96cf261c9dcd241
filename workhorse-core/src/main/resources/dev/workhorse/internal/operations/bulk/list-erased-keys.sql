-- For the preview of a bulk erasure, which blanks the data of jobs but keeps their rows, lists up to :max_keys keys
-- that will stay reserved by the erased jobs. Idempotency keys come last, because each identifies a single request,
-- while a key of another mode may be shared by the requests of several people.
-- Locks: none.
-- Indexes: bulk_action_job_pk and those of find-family.sql.
with recursive
\ir selected-family.part.sql
select job.*
from family
cross join lateral (
  select job.id, job.type, job.key_mode, job.key_preview, job.key_expires_at
  from workhorse.job
  where job.id = family.id
    and job.options -> 'erased' is null
    and (
      \ir holds-key.part.sql
    ) is true
  limit 1
) as job
order by job.key_mode = 'idempotency', job.id
limit :max_keys

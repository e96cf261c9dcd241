-- Moves keys, such as dedupe and debounce keys, from dead letters (:ids) to the new jobs that rerun them (:new_ids), so
-- that later requests with those keys find the new jobs. An idempotency or throttle key stays with its dead letter,
-- unless an operator had released it.
-- Locks: the caller has locked the dead letters.
-- Index: job_pk.
with holder as materialized (
  select job.*, given.new_id, workhorse.recovered_key_mode(job.key_mode) as mode
  from unnest(cast(:ids as uuid[]), cast(:new_ids as uuid[])) as given (id, new_id)
  cross join lateral (select * from workhorse.job where job.id = given.id limit 1) as job
  where job.key_hash is not null
    and job.key_mode not in ('idempotency', 'throttle', 'throttle-slot')
),
freed as (
  update workhorse.job
  set key_hash = null,
      newer_id = holder.new_id
  from holder
  where job.id = holder.id
    and job.id = any (cast(:ids as uuid[]))
  returning holder.*
)
update workhorse.job
set key_hash = freed.key_hash,
    key_mode = freed.mode,
    key_exclusive = freed.key_exclusive,
    key_scope = freed.key_scope,
    key_preview = freed.key_preview,
    key_length = freed.key_length,
    secret_tag = freed.secret_tag,
    key_fingerprint = freed.key_fingerprint,
    key_window_ms = freed.key_window_ms,
    key_expires_at = case when freed.mode <> 'dedupe' then freed.key_expires_at end
from freed
where job.id = freed.new_id
  and job.id = any (cast(:new_ids as uuid[]))

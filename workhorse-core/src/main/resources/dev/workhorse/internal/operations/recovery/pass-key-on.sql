-- Moves the dedupe or debounce key of a dead letter to the job that its redrive has just created, so that later
-- requests find the new job.
-- Locks: the dead letter, then the new job.
-- Index: job_pk.
with holder as materialized (
  select job.*, replace(job.key_mode, 'released-', '') as mode
  from workhorse.job
  where job.id = :id
  for no key update
),
freed as (
  update workhorse.job
  set key_hash = null,
      newer_id = :new_id
  from holder
  where job.id = holder.id
  returning job.id
)
update workhorse.job
set key_hash = holder.key_hash,
    key_mode = holder.mode,
    key_exclusive = holder.key_exclusive,
    key_scope = holder.key_scope,
    key_preview = holder.key_preview,
    key_length = holder.key_length,
    secret_tag = holder.secret_tag,
    key_fingerprint = holder.key_fingerprint,
    key_window_ms = holder.key_window_ms,
    key_expires_at = case when holder.mode <> 'dedupe' then holder.key_expires_at end
from holder
join freed on freed.id = holder.id
where job.id = :new_id

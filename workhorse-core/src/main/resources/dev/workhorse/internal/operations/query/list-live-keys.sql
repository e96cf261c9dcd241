-- Lists a page of the keys that jobs currently own: first the keys that never expire, then the others by expiry, latest
-- first. It scans up to :max_scanned rows after the cursor. If the scan reaches that limit, the last scanned row is
-- returned too, so that the caller can continue from there. The column passes says whether a row matches.
-- Only the deduplication keys of Conductor.invoke never expire. Keys that are held only while their job is unfinished
-- (the mode while-unfinished) come last, because their rows include those of finished jobs, which use up the scan. The
-- redundant conditions on key_mode help the planner to estimate the rows.
-- Locks: none.
-- Indexes: job_key_expiry_idx, job_run_pk.
with unbounded as (
  select
    id, key_scope, key_preview, key_hash, key_mode, key_expires_at,
    cast('9999-12-31T23:59:59.999999Z' as timestamptz) as until
  from workhorse.job
  where key_hash is not null
    and key_expires_at is null
    and key_mode = 'dedupe'
    and cast('9999-12-31T23:59:59.999999Z' as timestamptz) <= coalesce(cast(:after_at as timestamptz), 'infinity')
    and id < coalesce(cast(:after_id as uuid), 'ffffffff-ffff-ffff-ffff-ffffffffffff')
  order by id desc
  limit :max_scanned
),
bounded as (
  select id, key_scope, key_preview, key_hash, key_mode, key_expires_at, key_expires_at as until
  from workhorse.job
  where key_hash is not null
    and key_expires_at > (select workhorse.clock())
    and (key_expires_at, id) < (
      coalesce(cast(:after_at as timestamptz), 'infinity'),
      coalesce(cast(:after_id as uuid), 'ffffffff-ffff-ffff-ffff-ffffffffffff')
    )
  order by key_expires_at desc, id desc
  limit :max_scanned
),
while_unfinished as (
  select id, key_scope, key_preview, key_hash, key_mode, key_expires_at, key_expires_at as until
  from workhorse.job
  where key_hash is not null
    and key_expires_at = timestamptz 'epoch'
    and key_mode = 'while-unfinished'
    and (key_expires_at, id) < (
      coalesce(cast(:after_at as timestamptz), 'infinity'),
      coalesce(cast(:after_id as uuid), 'ffffffff-ffff-ffff-ffff-ffffffffffff')
    )
  order by id desc
  limit :max_scanned
),
scanned as (
  select held.*, row_number() over (order by held.until desc, held.id desc) as row_no
  from (
    select * from unbounded
    union all
    select * from bounded
    union all
    select * from while_unfinished
  ) as held
  order by held.until desc, held.id desc
  limit :max_scanned
)
select job.*, judged.passes
from scanned as job
cross join lateral (
  select (cast(:scope as text) is null or key_scope is not distinct from :scope) and (
    key_mode <> 'while-unfinished' or
      \ir ../../key/held-while-unfinished.part.sql
  ) as passes
  offset 0
) as judged
where judged.passes
  or row_no = :max_scanned
order by until desc, id desc
limit :max_rows

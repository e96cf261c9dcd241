-- Lists up to :max_rows places in which a text may be a key: a scope, or the type and queue of a dedupe key. No index
-- has them, so they come from samples of :max_jobs keys each, from ten times as many of the newest jobs, and from the
-- types that nodes handle. A type is also the scope of the keys that its payloads declare. A dedupe key has the
-- default queue unless its request named one.
-- Locks: none.
-- Indexes: job_pk, job_key_expiry_idx; it scans worker, which is small.
with keyed as not materialized (
  select id, key_expires_at, key_scope, type, queue from workhorse.job where key_hash is not null
),
sampled as materialized (
  select key_scope, type, queue
  from (select key_hash, key_scope, type, queue from workhorse.job order by id desc limit 10 * :max_jobs) as newest
  where key_hash is not null
  union
  (
    select key_scope, type, queue
    from keyed
    where key_expires_at > (select workhorse.clock())
    order by key_expires_at, id
    limit :max_jobs
  )
  union
  (
    select key_scope, type, queue
    from keyed
    where key_expires_at > (select workhorse.clock())
    order by key_expires_at desc, id desc
    limit :max_jobs
  )
  union
  -- dedupe keys, which never expire
  (
    select key_scope, type, queue
    from keyed
    where key_expires_at is null
    order by key_expires_at desc, id desc
    limit :max_jobs
  )
  union
  -- keys that are held while their job is unfinished
  (
    select key_scope, type, queue
    from keyed
    where key_expires_at <= timestamptz 'epoch'
    order by key_expires_at desc, id desc
    limit :max_jobs
  )
),
handled as materialized (
  select unnest(types) as type, queues
  from (select distinct types, queues from workhorse.worker limit 1000) as node
),
place (rank, scope, type, queue) as (
  select 0, cast(:default_scope as text), cast(null as text), cast(null as text)
  union all
  select 1, key_scope, null, null from sampled where key_scope is not null
  union all
  select 1, null, type, unnest(array[queue, cast(:default_queue as text)]) from sampled where key_scope is null
  union all
  select 2, type, null, null from handled
  union all
  select 2, null, type, cast(:default_queue as text) from handled
  union all
  select 3, null, type, unnest(queues) from handled
)
select scope, type, queue
from place
group by scope, type, queue
order by min(rank), scope, type, queue
limit :max_rows

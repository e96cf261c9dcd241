-- Counts the enqueue keys that jobs currently own, by how they are used (their mode, such as idempotency). It counts
-- exactly up to :max_rows keys with an expiry, and as many without. With :max_rows keys or more, it estimates from a
-- sample of about 2,000 table pages. The sample is repeatable, so that the estimate does not jump between calls.
-- Keys that are held only while their job is unfinished (the mode while-unfinished) count as idempotency keys. Those of
-- finished jobs get a null mode, so that they count towards :max_rows but not in the result.
-- Locks: none.
-- Indexes: job_key_expiry_idx, job_run_pk.
with counted as materialized (
  select held.key_mode, count(*) as keys
  from (
    (
      select job.key_mode
      from workhorse.job
      where job.key_hash is not null
        and job.key_expires_at > (select workhorse.clock())
      limit :max_rows
    )
    union all
    (
      select job.key_mode
      from workhorse.job
      where job.key_hash is not null
        and job.key_expires_at is null
      limit :max_rows
    )
    union all
    (
      select
        case when
          \ir ../../key/held-while-unfinished.part.sql
        then 'idempotency' end
      from workhorse.job
      where job.key_hash is not null
        and job.key_expires_at = timestamptz 'epoch'
      limit :max_rows
    )
  ) as held
  group by held.key_mode
),
sample as materialized (
  select least(1, 2000 * 8192.0 / greatest(1, pg_relation_size(pg_type.typrelid))) as part
  from pg_catalog.pg_type
  where pg_type.oid = pg_typeof(cast(null as workhorse.job))
),
estimated as (
  select
    replace(job.key_mode, 'while-unfinished', 'idempotency') as key_mode,
    round(count(*) / (select sample.part from sample)) as keys
  from workhorse.job tablesample system (100 * (select sample.part from sample)) repeatable (0)
  where job.key_hash is not null
    and (
      job.key_expires_at is null or job.key_expires_at > (select workhorse.clock()) or
        \ir ../../key/held-while-unfinished.part.sql
    )
    and (select sum(counted.keys) from counted) >= :max_rows
  group by 1
)
select key_mode, cast(greatest(counted.keys, estimated.keys) as bigint) as keys
from counted
full join estimated using (key_mode)
where key_mode is not null

-- Counts held keys by mode: up to the given number of those that expire, and of those that do not. If there are more,
-- the same 2,000 pages or so of the table are a sample to estimate them from, so that an estimate does not jump.
-- Locks nothing. Index: job_key_expiry_idx.
with counted as materialized (
  select held.key_mode, count(*) as keys
  from (
    (
      select job.key_mode
      from workhorse.job
      where job.key_hash is not null
        and job.key_expires_at > (select workhorse.clock())
      limit :most
    )
    union all
    (
      select job.key_mode
      from workhorse.job
      where job.key_hash is not null
        and job.key_expires_at is null
      limit :most
    )
  ) as held
  group by held.key_mode
),
sample as materialized (
  select least(1, 2000 * 8192.0 / greatest(1, pg_relation_size('workhorse.job'))) as part
),
estimated as (
  select job.key_mode, round(count(*) / (select sample.part from sample)) as keys
  from workhorse.job tablesample system (100 * (select sample.part from sample)) repeatable (0)
  where job.key_hash is not null
    and (job.key_expires_at is null or job.key_expires_at > (select workhorse.clock()))
    and (select sum(counted.keys) from counted) >= :most
  group by job.key_mode
)
select key_mode, cast(greatest(counted.keys, estimated.keys) as bigint) as keys
from counted
full join estimated using (key_mode)

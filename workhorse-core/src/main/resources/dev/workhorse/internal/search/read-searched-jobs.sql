-- Reads the columns in which the caller looks for a search text, for the given jobs in their order. Stops after the job
-- with which the total size reaches :max_bytes. A job that no longer exists has a row of nulls. The text is not a
-- parameter, because it may be a key and PostgreSQL can log parameters.
-- Locks: none.
-- Indexes: job_pk.
with recursive searched (row_no, total_bytes, type, queue, tags, concurrency_key, key_scope, key_hash, key_length,
    event_id, payload) as (
  select
    0, cast(0 as bigint), cast(null as text), cast(null as text), cast(null as text[]), cast(null as text),
    cast(null as text), cast(null as bytea), cast(null as integer), cast(null as text), cast(null as text)
  union all
  select
    searched.row_no + 1,
    -- 100 bytes for the columns of fixed size
    searched.total_bytes + 100 + coalesce(octet_length(job.payload), 0)
      + octet_length(concat(job.type, job.queue, job.tags, job.concurrency_key, job.key_scope)),
    job.*
  from searched
  left join lateral (
    select
      cast(job.type as text), cast(job.queue as text), cast(job.tags as text[]), cast(job.concurrency_key as text),
      cast(job.key_scope as text), job.key_hash, cast(job.key_length as integer), job.event ->> 'id' as event_id,
      case when :with_payloads then cast(job.payload as text) end as payload
    from workhorse.job
    where job.id = (cast(:ids as uuid[]))[searched.row_no + 1]
    limit 1
  ) as job on true
  where searched.row_no < cardinality(cast(:ids as uuid[]))
    and searched.total_bytes < :max_bytes
)
select * from searched where row_no > 0

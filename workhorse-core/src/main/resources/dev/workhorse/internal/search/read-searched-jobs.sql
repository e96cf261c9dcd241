-- Reads the columns in which the caller looks for a search text, for the given jobs in their order. Stops after the job
-- with which the total size reaches :max_bytes. A job that no longer exists has a row of nulls. The text is not a
-- parameter, because it may be a key and PostgreSQL can log parameters.
-- Locks: none.
-- Indexes: job_pk.
with recursive searched as (
  -- This first row only names the columns.
  select
    0 as row_no, cast(0 as bigint) as total_bytes, cast(null as text) as payload,
    \ir searched-columns.part.sql
  from (select 1) as start
  left join workhorse.job on false
  union all
  select
    searched.row_no + 1, searched.total_bytes + coalesce(job.other_bytes, 0) + coalesce(octet_length(job.payload), 0),
    job.*
  from searched
  left join lateral (
    select
      case when :with_payloads then cast(job.payload as text) end as payload,
      \ir searched-columns.part.sql
    from workhorse.job
    where job.id = (cast(:ids as uuid[]))[searched.row_no + 1]
    limit 1
  ) as job on true
  where searched.row_no < cardinality(cast(:ids as uuid[]))
    and searched.total_bytes < :max_bytes
)
select * from searched where row_no > 0

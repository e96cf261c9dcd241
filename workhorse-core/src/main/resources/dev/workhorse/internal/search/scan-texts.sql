-- Scans up to :max_rows jobs of the set that :source names (all, live or dead-letters), newest first or, with
-- :oldest_first, oldest first. Returns the columns in which the caller looks for a search text, for the first :max_jobs
-- that have the :type and :queue. The last scanned job is returned even if it is not selected, so that the caller can
-- continue from there. Each source has a query for each order, because an index cannot serve an order that a parameter
-- decides.
-- A payload that is compressed or has more than :max_bytes is left out.
-- The text is not a parameter, because it may be a key and PostgreSQL can log parameters.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_outcome_pk.
with stored as not materialized (
  select * from workhorse.job where :source = 'all' and id < :before_id and id >= :from_id
),
live as not materialized (
  select job_id as id from workhorse.job_run where :source = 'live' and job_id < :before_id and job_id >= :from_id
),
failed as not materialized (
  select job_id as id
  from workhorse.job_outcome
  where :source = 'dead-letters' and state = 'failed' and job_id < :before_id and job_id >= :from_id
),
listed as not materialized (
  (select id from live where not :oldest_first order by id desc limit :max_rows)
  union all
  (select id from live where :oldest_first order by id limit :max_rows)
  union all
  (select id from failed where not :oldest_first order by id desc limit :max_rows)
  union all
  (select id from failed where :oldest_first order by id limit :max_rows)
),
scanned as not materialized (
  -- The rows keep the order of the one query that has any. Sorting them would read all :max_rows.
  select
    next.*, row_number() over () as row_no, lead(id) over () is null as is_last,
    coalesce(type = :type, true) and coalesce(queue = :queue, true) as selected
  from (
    (select * from stored where not :oldest_first order by id desc limit :max_rows)
    union all
    (select * from stored where :oldest_first order by id limit :max_rows)
    union all
    select job.* from listed cross join lateral (select * from workhorse.job where job.id = listed.id limit 1) as job
  ) as next
)
select
  job.id, job.row_no, job.is_last, job.selected,
  job.parent_id is not null or job.event ->> 'emittedBy' is not null as has_ancestor,
  -- A number such as 1e9999 is much longer as text than as it is stored.
  case when octet_length(job.payload_text) <= :max_bytes then job.payload_text end as payload,
  octet_length(job.payload_text) <= :max_bytes as has_payload, octet_length(job.payload_text) as payload_bytes,
  \ir searched-columns.part.sql
from (
  select
    scanned.*,
    case
      when :with_payloads and pg_column_size(payload) <= :max_bytes and pg_column_compression(payload) is null
        then cast(payload as text)
    end as payload_text
  from scanned
  where selected or is_last
  limit :max_jobs
) as job

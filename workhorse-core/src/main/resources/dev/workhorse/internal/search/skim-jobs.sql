-- Passes over up to :max_rows jobs of one source, newest first, and returns up to :max_jobs that may match. It checks
-- only what the row of the source has, so a job costs no lookup. scan-jobs.sql then decides about those that are left.
-- Also returns how many jobs it has passed, and the last one unless the source has no more.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_outcome_pk, job_event_pk.
with candidate as materialized (
  select id, row_no
  from (
    (
      select
        id, row_number() over newest as row_no, lead(id) over newest as next_id,
        coalesce(type = :type, true) and coalesce(queue = :queue, true) as may_match
      from workhorse.job
      where :source = 'all' and id < :before_id and id >= :from_id
      window newest as (order by id desc rows unbounded preceding)
      order by id desc
      limit :max_rows
    )
    union all
    (
      select
        job_id, row_number() over newest, lead(job_id) over newest,
        coalesce(type = :type, true) and coalesce(queue = :queue, true) and (fence > 0 or not :retrying)
          and (coalesce(cast(state as text) = :state, true) or (state = 'running' and ahead))
      from workhorse.job_run
      where :source = 'live' and job_id < :before_id and job_id >= :from_id
      window newest as (order by job_id desc rows unbounded preceding)
      order by job_id desc
      limit :max_rows
    )
    union all
    (
      select job_id, row_number() over newest, lead(job_id) over newest, state <> 'succeeded'
      from workhorse.job_outcome
      where :source = 'unsuccessful' and job_id < :before_id and job_id >= :from_id
      window newest as (order by job_id desc rows unbounded preceding)
      order by job_id desc
      limit :max_rows
    )
    union all
    (
      select job_id, row_number() over newest, lead(job_id) over newest, true
      from workhorse.job_event
      where :source = 'with-events' and job_id < :before_id and job_id >= :from_id
      group by job_id
      window newest as (order by job_id desc rows unbounded preceding)
      order by job_id desc
      limit :max_rows
    )
  ) as passed
  where may_match or row_no = :max_rows or next_id is null
  limit :max_jobs
)
select
  array(select id from candidate) as ids, coalesce(max(row_no), 0) as passed,
  case when count(*) = :max_jobs or max(row_no) = :max_rows then (select id from candidate order by id limit 1) end
    as last_id
from candidate

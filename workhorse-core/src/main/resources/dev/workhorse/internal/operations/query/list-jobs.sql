-- Lists a page of the jobs that match a filter, latest first. It scans up to :max_scanned rows after the cursor.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_outcome_pk.
with scanned as materialized (
  select
    job.id, job.queue, job.type, job.priority, job.tags, job.created_at,
    row_number() over (order by job.id desc) as row_no
  from workhorse.job
  where job.id < least(cast(:after_id as uuid), cast(:until as uuid), 'ffffffff-ffff-ffff-ffff-ffffffffffff')
    and job.id >= coalesce(cast(:from as uuid), '00000000-0000-0000-0000-000000000000')
  order by job.id desc
  limit :max_scanned
),
\ir page-of-jobs.part.sql

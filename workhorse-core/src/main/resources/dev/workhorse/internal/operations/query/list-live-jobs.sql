-- Lists a page of the jobs in one live state, as list-jobs.sql does, but scans no finished job.
-- Locks: none.
-- Indexes: job_run_pk, job_pk.
with scanned as materialized (
  select
    job_run.job_id, job_run.state, job_run.attempt, job_run.run_at,
    row_number() over (order by job_run.job_id desc) as row_no
  from workhorse.job_run
  where job_run.job_id < least(cast(:after_id as uuid), cast(:until as uuid), 'ffffffff-ffff-ffff-ffff-ffffffffffff')
    and job_run.job_id >= coalesce(cast(:from as uuid), '00000000-0000-0000-0000-000000000000')
  order by job_run.job_id desc
  limit :max_scanned
),
judged as (
  select
    job.id, job.queue, job.type, job.priority, job.tags, job.created_at, scanned.row_no, scanned.state, scanned.attempt,
    scanned.run_at, cast(null as timestamptz) as finished_at,
    (cast(:queue as text) is null or job.queue = :queue)
      and (cast(:type as text) is null or job.type = :type)
      and (cast(:tag as text) is null or :tag = any (job.tags))
      and scanned.state = :state as passes
  from scanned
  -- If job was empty at its last analyze, a plain join would compare every scanned row with every job.
  cross join lateral (select * from workhorse.job where job.id = scanned.job_id limit 1) as job
)
select *
from judged
where passes
  or row_no = :max_scanned
order by id desc
limit :max_rows

-- Lists a page of the jobs :ids, as list-jobs.sql does. They must be fewer than :max_scanned.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_outcome_pk.
with scanned as (
  select given.id, job.queue, job.type, job.priority, job.tags, job.created_at, given.row_no
  from (
    select id, row_number() over (order by id desc) as row_no
    from unnest(cast(:ids as uuid[])) as id
    where id < least(cast(:after_id as uuid), cast(:until as uuid), 'ffffffff-ffff-ffff-ffff-ffffffffffff')
      and id >= coalesce(cast(:from as uuid), '00000000-0000-0000-0000-000000000000')
    order by id desc
  ) as given
  cross join lateral (select * from workhorse.job where job.id = given.id limit 1) as job
),
\ir page-of-jobs.part.sql

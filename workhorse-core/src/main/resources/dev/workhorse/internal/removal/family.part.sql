-- Defines family (id): the jobs in root (id), plus all related jobs and events, at any depth, that may have copied
-- their personal data, and whose data must therefore be erased too. It includes the ids of removed jobs, because those
-- may still have related jobs, or a history entry that records their purge. The statement must begin with "with
-- recursive".
family (id) as (
  select root.id from root
  union
  select relative.id
  from family as given
  cross join lateral (
    \ir relatives.part.sql
    union all
    select checkpoint.child_id from workhorse.checkpoint where checkpoint.job_id = given.id
    union all
    select cast(job.event ->> 'id' as uuid) from workhorse.job where job.id = given.id
    union all
    -- The earlier job of the same key, for which this job waits. after_id can still name that job briefly after it has
    -- ended, so check that it has a job_run row.
    select (select before.job_id from workhorse.job_run as before where before.job_id = job_run.after_id)
    from workhorse.job_run
    where job_run.job_id = given.id
    offset 0
  ) as relative
  where relative.id is not null
)

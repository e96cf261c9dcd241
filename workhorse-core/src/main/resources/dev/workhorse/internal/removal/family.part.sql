-- Defines family (id): the jobs of root (id), and at any depth the jobs and events that are erased with them. It
-- includes ids of removed ones, which may have left relatives or a purge note. The statement begins with
-- "with recursive".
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
    -- The started job that has passed its key on to this one. Once it has ended, after_id names it only until a
    -- promotion, so it must still have a run.
    select (select before.job_id from workhorse.job_run as before where before.job_id = job_run.after_id)
    from workhorse.job_run
    where job_run.job_id = given.id
    offset 0
  ) as relative
  where relative.id is not null
)

-- Defines family (id): the jobs of root (id), and at any depth the relatives that are erased with them. It includes ids
-- of removed jobs, which may have left children or a purge note. The statement begins with "with recursive".
family (id) as (
  select root.id from root
  union
  select relative.id
  from family as given
  cross join lateral (
    select job.id from workhorse.job where job.parent_id = given.id
    union all
    select checkpoint.child_id from workhorse.checkpoint where checkpoint.job_id = given.id
    union all
    select job_link.job_id from workhorse.job_link where job_link.waiter_id = given.id and job_link.own
    union all
    -- Redrives and failure jobs have the payload of their dead letter, so these relations count in both directions.
    select cast(details ->> 'as' as uuid) from workhorse.job_event where job_id = given.id and kind = 'redriven'
    union all
    select job_failure.failure_job_id from workhorse.job_failure where job_failure.job_id = given.id
    union all
    select unnest(array[job.redrive_of, cast(job.options ->> 'failureOf' as uuid)])
    from workhorse.job
    where job.id = given.id
    union all
    -- The started job that has passed its key on to this one. Once it has ended, after_id names it only until a
    -- promotion, so it must still have a run.
    select (select before.job_id from workhorse.job_run as before where before.job_id = job_run.after_id)
    from workhorse.job_run
    where job_run.job_id = given.id
    union all
    select made.id
    from (
      \ir events-of.part.sql
    ) as event
    -- dispatch-events.sql derives the first half of a job's id from its event.
    cross join lateral (
      select job.id
      from workhorse.job
      where job.id between cast(left(cast(event.id as text), 19) || '8000-000000000000' as uuid)
          and cast(left(cast(event.id as text), 19) || '8fff-ffffffffffff' as uuid)
        and job.event ->> 'id' = cast(event.id as text)
      offset 0
    ) as made
    offset 0
  ) as relative
  where relative.id is not null
)

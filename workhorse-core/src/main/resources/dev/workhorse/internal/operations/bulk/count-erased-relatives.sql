-- Stores how many unselected jobs an erasure will erase. Returns the action, and the first :max_names recurring jobs
-- that made any of its jobs.
-- Locks: the action.
-- Indexes: bulk_action_pk, bulk_action_job_pk, recurring_job_pk and those of find-family.sql.
with recursive
\ir selected-family.part.sql,
member as materialized (
  select job.*
  from family
  cross join lateral (
    select job.id, job.occurrence ->> 'name' as schedule
    from workhorse.job
    where job.id = family.id and job.options -> 'erased' is null
    limit 1
  ) as job
)
update workhorse.bulk_action
set relatives = (select count(*) from (select id from member except select id from root) as relative)
where id = :id
returning bulk_action.*, array(
  select made.schedule
  from (select distinct schedule from member where schedule is not null) as made
  where (select true from workhorse.recurring_job where recurring_job.name = made.schedule)
  order by made.schedule
  limit :max_names
) as recurring_jobs

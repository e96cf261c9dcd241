-- For the preview of a bulk erasure, which blanks the data of jobs, counts the related jobs, such as children, that
-- will be erased although they were not selected. Returns one row:
-- - their number, up to :max_types of their job types, and the id of the oldest;
-- - lookalikes: how many jobs will not be erased because it is uncertain whether they match the search text, with up to
--   :max_names of their ids. These are the jobs of the list :unselected_id that are not erased yet;
-- - the names of up to :max_names recurring jobs that created any of the erased jobs.
-- Locks: none.
-- Indexes: bulk_action_job_pk, recurring_job_pk and those of find-family.sql.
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
),
relative as (
  select
    count(*) as jobs, (array_agg(distinct type))[1 : :max_types] as types,
    cast(min(cast(id as text) collate "C") as uuid) as job_id
  from (select id from member except select id from root) as unselected
  cross join lateral (select job.type from workhorse.job where job.id = unselected.id limit 1) as job
),
kept as materialized (
  select job_id
  from workhorse.bulk_action_job
  where action_id = :unselected_id and workhorse.bulk_action_applies('erase', job_id, null)
  except
  select id from member
)
select 'erased' as kind, relative.*, (select count(*) from kept) as lookalikes, array(
  select job_id from kept order by job_id desc limit :max_names
) as lookalike_ids, array(
  select made.schedule
  from (select distinct schedule from member where schedule is not null) as made
  where (select true from workhorse.recurring_job where recurring_job.name = made.schedule)
  order by made.schedule
  limit :max_names
) as recurring_jobs
from relative

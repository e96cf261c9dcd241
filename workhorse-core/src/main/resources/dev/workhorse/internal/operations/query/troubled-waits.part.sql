-- A subquery for pairs of a dead letter or retrying job (job_id) and a job that waits for it, or has failed because of
-- it (waiter_id). Expects the dead letters in letter (job_id), and the retrying jobs in retrying (job_id).
-- awaiting-jobs.part.sql finds the waiting jobs of a single job. To call it less often, this query skips jobs whose
-- parent and dependents are neither unfinished nor failed. It also calls it only once for a set of jobs whose only
-- relation is to the same waiting job. For such a set of dead letters it returns only the oldest, which is enough to
-- show that the waiting job is stuck.
-- Indexes: job_pk, job_link_job_idx, job_newer_idx, job_run_pk, job_outcome_pk, and those of awaiting-jobs.part.sql.
with given (ids, failed) as materialized (
  values (array(select job_id from letter), true), (array(select job_id from retrying), false)
),
-- One scan of each index. A row with a null waiter_id is a job that has taken over from another job.
link as materialized (
  select found.*, given.failed
  from given
  cross join lateral (
    select job_id, waiter_id from workhorse.job_link where job_id = any (given.ids)
    union all
    select newer_id, null from workhorse.job where newer_id = any (given.ids)
    offset 0
  ) as found
  limit :max_rows
),
tie as materialized (
  select job_id, failed, waiter_id, false as is_parent
  from link
  where waiter_id is not null and (select count(*) from link) < :max_rows
  union all
  select job.id, given.failed, tied.*
  from given
  cross join lateral (
    select
      id, parent_id,
      redrive_of is not null or id in (select job_id from link where waiter_id is null)
        or (select count(*) from link) = :max_rows as has_more_links
    from workhorse.job
    where id = any (given.ids)
    offset 0
  ) as job
  cross join lateral (
    (select waiter_id, false from workhorse.links_to(job.id) where job.has_more_links limit :max_awaited)
    union all
    select job.parent_id, true where job.parent_id is not null
  ) as tied
  where job.has_more_links or job.parent_id is not null
),
-- The arrays hide the number of rows from the planner, so that it uses hash tables for the "in" tests below.
open_waiter as materialized (
  select unnest(array(
    select waiter_id
    from (select distinct waiter_id from tie offset 0) as waiter
    where coalesce(
      (select true from workhorse.job_run where job_id = waiter.waiter_id),
      (select state in ('failed', 'superseded') from workhorse.job_outcome where job_id = waiter.waiter_id)
    )
  )) as id
),
awaited as materialized (
  select unnest(array(select job_id from tie where (waiter_id in (select id from open_waiter)) is true)) as id
),
siblings as (
  select failed, array_agg(job_id order by job_id) as ids
  from (
    select
      job_id, failed,
      case
        -- Two cases are not grouped: a dead letter that is itself a waiting job connects two workflows, and a parent
        -- may wait for only some of its retrying children.
        when count(*) = 1
          and case when failed then job_id not in (select id from open_waiter) else not bool_or(is_parent) end
        then (array_agg(waiter_id))[1]
      end as only_waiter
    from tie
    where (job_id in (select id from awaited)) is true
    group by job_id, failed
  ) as job
  group by failed, only_waiter, case when only_waiter is null then job_id end
)
select unnest(case when siblings.failed then array[first.job_id] else siblings.ids end) as job_id, waiter_id
from siblings
cross join lateral (
  select *
  from (
    select troubled.job_id, array(
      \ir awaiting-jobs.part.sql
    ) as waiter_ids
    from (select unnest(siblings.ids) as job_id, siblings.failed) as troubled
    offset 0
  ) as asked
  where cardinality(waiter_ids) > 0 or not siblings.failed
  limit 1
) as first
cross join unnest(first.waiter_ids) as waiter_id

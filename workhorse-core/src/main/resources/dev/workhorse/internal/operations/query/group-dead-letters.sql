-- Groups the dead letters that match a filter by job type, exception class and, with :by_cause, root cause. It skips
-- dismissed, redriven and replaced ones, and scans only the latest :max_scanned. The "limit 1" keeps the planner from
-- joining whole tables. With :only_causes, it also skips those that failed with a scanned prerequisite or child.
-- Locks: none.
-- Indexes: job_outcome_open_idx, job_pk, job_event_pk, job_outcome_pk, job_failure_pk, job_link_unsuccessful_idx.
with scanned as materialized (
  select job_outcome.job_id, job_outcome.finished_at, job_outcome.error_type, job_outcome.error, job_outcome.attempt
  from workhorse.job_outcome
  where job_outcome.state = 'failed'
    and not job_outcome.dismissed
    and job_outcome.finished_at >= coalesce(cast(:failed_from as timestamptz), '-infinity')
    and job_outcome.finished_at < coalesce(cast(:failed_until as timestamptz), 'infinity')
    and workhorse.error_may_match(job_outcome.error_type, cast(:error_type as text))
  order by job_outcome.finished_at desc, job_outcome.job_id desc
  limit :max_scanned
),
letter as materialized (
  select job.*, scanned.finished_at, scanned.error_type, scanned.error, scanned.attempt
  from scanned
  cross join lateral (
    select job.id, job.type, job.parent_id, job.redrive_of, job.newer_id
    from workhorse.job
    where job.id = scanned.job_id
      and (cast(:queue as text) is null or job.queue = :queue)
      and (cast(:type as text) is null or job.type = :type)
    limit 1
  ) as job
),
dead as materialized (
  select *
  from letter
  where id not in (
    \ir taken-over.part.sql
  )
),
grouped as (
  select
    dead.type, dead.error_type, case when :by_cause then workhorse.error_cause(dead.error) end as cause,
    count(*) as jobs, max(dead.attempt) as highest_attempt, min(dead.finished_at) as first_at,
    max(dead.finished_at) as latest_at, (array_agg(dead.id order by dead.finished_at desc))[1] as latest_id,
    count(
      case when (select true from workhorse.job_failure limit 1) then coalesce(
        workhorse.failure_state(dead.id),
        case when dead.parent_id is not null then workhorse.failure_obstacle(dead.id) end
      ) end
    ) as held_by_failure_handler
  from dead
  where (cast(:error_type as text) is null or workhorse.error_matches(dead.error, :error_type))
    and case
      when not :only_causes then false
      when dead.error_type = 'prerequisite-failed' then (
        select true
        from (select * from workhorse.job_link where waiter_id = dead.id and ended is not null offset 0) as link
        where workhorse.link_verdict(link.kind, link.ended) = 'failed'
          and workhorse.stand_in(link.job_id) in (select job_id from scanned)
        limit 1
      )
      when workhorse.failed_at_child(dead.error) then dead.id in (select child.parent_id from dead as child)
    end is not true
  group by 1, 2, 3
)
select
  grouped.*, workhorse.error_name(grouped.error_type, grouped.cause) as error_name,
  job_outcome.error ->> 'message' as error_message
from grouped
join workhorse.job_outcome on job_outcome.job_id = grouped.latest_id
order by grouped.latest_at desc
limit 1000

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
grouped as (
  select
    dead.type, scanned.error_type, case when :by_cause then workhorse.error_cause(scanned.error) end as cause,
    count(*) as jobs, max(scanned.attempt) as highest_attempt, min(scanned.finished_at) as first_at,
    max(scanned.finished_at) as latest_at,
    (array_agg(scanned.job_id order by scanned.finished_at desc))[1] as latest_id,
    count(
      case when (select true from workhorse.job_failure limit 1) then coalesce(
        workhorse.failure_state(scanned.job_id),
        case when dead.parent_id is not null then workhorse.failure_obstacle(scanned.job_id) end
      ) end
    ) as held_by_failure_handler
  from scanned
  cross join lateral (
    select job.type, job.parent_id
    from workhorse.job
    where job.id = scanned.job_id
      and (cast(:queue as text) is null or job.queue = :queue)
      and (cast(:type as text) is null or job.type = :type)
      and workhorse.successor(job.id) is null
    limit 1
  ) as dead
  where (cast(:error_type as text) is null or workhorse.error_matches(scanned.error, :error_type))
    and case
      when not :only_causes then false
      when scanned.error_type = 'prerequisite-failed' then (
        select true
        from (select * from workhorse.job_link where waiter_id = scanned.job_id and ended is not null offset 0) as link
        where workhorse.link_verdict(link.kind, link.ended) = 'failed'
          and workhorse.stand_in(link.job_id) in (select job_id from scanned)
        limit 1
      )
      when workhorse.failed_at_child(scanned.error) then scanned.job_id in (
        select (select parent_id from workhorse.job where id = child.job_id and workhorse.successor(id) is null)
        from scanned as child
      )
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

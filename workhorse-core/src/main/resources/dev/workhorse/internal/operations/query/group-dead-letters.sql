-- Groups the dead letters that match a filter by job type, exception class and, with :by_cause, root cause. Covers the
-- latest :max_scanned dead letters that were not dismissed, redriven or replaced. With :only_causes, it leaves out
-- follow-on failures: jobs that failed only because a prerequisite or child among these dead letters failed. If there
-- is no group, one row with a null type is returned.
-- Locks: none.
-- Indexes: job_outcome_pending_idx, job_pk, job_event_pk, job_outcome_pk, job_failure_pk, job_link_unsuccessful_idx.
with scanned as materialized (
  select *
  from
    \ir matching-letters.part.sql
),
dead as materialized (
  select *
  from scanned
  where type = coalesce(cast(:type as text), type)
    and queue = coalesce(cast(:queue as text), queue)
),
grouped as (
  select
    dead.type, dead.error_type, case when :by_cause then workhorse.error_cause(stored.error) end as cause,
    count(*) as jobs, max(dead.attempt) as highest_attempt, min(dead.finished_at) as first_at,
    max(dead.finished_at) as latest_at,
    -- Picks the latest id without an ordered aggregate, which would sort all dead letters.
    (array_agg(dead.id))[array_position(array_agg(dead.finished_at), max(dead.finished_at))] as latest_id,
    count(
      case when (select true from workhorse.job_failure limit 1) then coalesce(
        workhorse.failure_state(dead.id),
        case when dead.parent_id is not null then workhorse.failure_obstacle(dead.id) end
      ) end
    ) as held_by_failure_handler
  from dead
  -- PostgreSQL would decompress the stored error at each use, so the || operator makes an uncompressed copy.
  cross join lateral (
    select case when :by_cause or cast(:error_type as text) is not null then (
      select error || '{}' from workhorse.job_outcome where ctid = dead.row_id
    ) end as error
    offset 0
  ) as stored
  where (cast(:error_type as text) is null or workhorse.error_matches(stored.error, :error_type))
    and case
      when not :only_causes then false
      when dead.error_type = 'prerequisite-failed' then (
        select true
        from (select * from workhorse.job_link where waiter_id = dead.id and ended is not null offset 0) as link
        where workhorse.link_verdict(link.kind, link.ended) = 'failed'
          and workhorse.stand_in(link.job_id) in (select id from scanned)
        limit 1
      )
      when dead.id in (select child.parent_id from dead as child) then workhorse.failed_at_child(stored.error)
    end is not true
  group by 1, 2, 3
)
select
  grouped.*, workhorse.error_name(grouped.error_type, grouped.cause) as error_name,
  (select error ->> 'message' from workhorse.job_outcome where job_id = grouped.latest_id) as error_message, scan.capped
from (select count(*) > count(id) as capped from scanned) as scan
left join grouped on true
order by grouped.latest_at desc
limit 1000

-- Lists the next dead letters after a cursor that match a filter and are not dismissed, redriven or replaced. They are
-- ordered by the time at which they were first due; a redriven job ranks as the first job of its chain. ancestor_listed
-- tells whether an ancestor matches too.
-- Locks: none.
-- Indexes: job_outcome_open_idx, job_pk, job_event_pk.
with letter as materialized (
  select job.id, origin.parent_id, origin.due_at, origin.id as origin_id
  from workhorse.job_outcome
  cross join lateral (
    select job.id
    from workhorse.job
    where job.id = job_outcome.job_id
      and (cast(:queue as text) is null or job.queue = :queue)
      and (cast(:type as text) is null or job.type = :type)
      and workhorse.successor(job.id) is null
      and (not :recoverable_only or workhorse.recovery_obstacle(job.id, true) is null)
    limit 1
  ) as job
  cross join lateral (
    with recursive chain as (
      select job.id, 0 as distance
      union all
      select (select link.redrive_of from workhorse.job as link where link.id = chain.id), chain.distance + 1
      from chain
      where chain.id is not null
    )
    select link.*
    from chain
    cross join lateral (
      select coalesce(link.place_id, link.id) as id, link.parent_id, workhorse.first_due_at(link) as due_at
      from workhorse.job as link
      where link.id = chain.id
      limit 1
    ) as link
    order by chain.distance desc
    limit 1
  ) as origin
  where job_outcome.state = 'failed'
    and not job_outcome.dismissed
    and job_outcome.finished_at >= coalesce(cast(:failed_from as timestamptz), '-infinity')
    and job_outcome.finished_at < coalesce(cast(:failed_until as timestamptz), 'infinity')
    and job_outcome.finished_at <= cast(:started_at as timestamptz)
    and workhorse.error_may_match(job_outcome.error_type, cast(:error_type as text))
    and (cast(:error_type as text) is null or workhorse.error_matches(job_outcome.error, :error_type))
)
select
  letter.id, letter.due_at, letter.origin_id,
  coalesce(
    (select bool_or(line.id in (select id from letter)) from workhorse.lineage(letter.parent_id) as line), false
  ) as ancestor_listed
from letter
where cast(:after_id as uuid) is null
  or (letter.due_at, letter.origin_id, letter.id)
    > (cast(:after_at as timestamptz), cast(:after_origin as uuid), cast(:after_id as uuid))
order by letter.due_at, letter.origin_id, letter.id
limit :max_rows

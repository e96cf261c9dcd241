-- How 0.11.0 selects the dead letters of a bulk action. Each page reads all letters.
with letter as materialized (
  select job.id, origin.parent_id
  from workhorse.job_outcome
  cross join lateral (
    select job.id
    from workhorse.job
    where job.id = job_outcome.job_id
      and (cast(:queue as text) is null or job.queue = :queue)
      and (cast(:type as text) is null or job.type = :type)
      and workhorse.successor(job.id) is null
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
      select link.parent_id
      from workhorse.job as link
      where link.id = chain.id
      limit 1
    ) as link
    order by chain.distance desc
    limit 1
  ) as origin
  where
    (job_outcome.state = 'failed' and not job_outcome.dismissed and not job_outcome.taken_over)
    and job_outcome.finished_at >= coalesce(cast(:failed_from as timestamptz), '-infinity')
    and job_outcome.finished_at < coalesce(cast(:failed_until as timestamptz), 'infinity')
    and workhorse.error_may_match(job_outcome.error_type, cast(:error_type as text))
    and (cast(:error_type as text) is null or workhorse.error_matches(job_outcome.error, :error_type))
)
select letter.id
from letter
where letter.id > :after_id
  and (
    select true
    from workhorse.job_event
    where job_event.job_id = letter.id and job_event.kind = 'retried' and job_event.details ->> 'request' = :request
    limit 1
  ) is null
  and (
    not :without_descendants
    or (select bool_or(line.id in (select id from letter)) from workhorse.lineage(letter.parent_id) as line) is not true
  )
order by letter.id
limit :max_rows

-- Continues a pass over the unfinished jobs, which finds out when the oldest job of each type was accepted. An index
-- would answer that at once, but every enqueue would pay for it. Reads the next :max_rows jobs, and returns the new
-- state of the pass, and whether it is complete. Returns no row if no job type awaits an event.
-- The state (:pass, null to begin) is a JSON object: begun is the time when the pass began, after is the last job that
-- it has read, and types maps each type that it has met to the time of its oldest job.
-- Locks: none.
-- Indexes: awaited_event_age_idx, job_run_pk, job_pk.
with pass as materialized (
  select coalesce(
    cast(:pass as jsonb),
    jsonb_build_object('begun', workhorse.clock(), 'after', '00000000-0000-0000-0000-000000000000')
  ) as state
  where (select true from workhorse.awaited_event order by awaited_at limit 1)
),
seen as materialized (
  select run.job_id, run.type, (select job.created_at from workhorse.job where job.id = run.job_id) as created_at
  from pass
  cross join lateral (
    select job_run.job_id, job_run.type
    from workhorse.job_run
    where job_run.job_id > cast(pass.state ->> 'after' as uuid)
    order by job_run.job_id
    limit :max_rows
  ) as run
),
oldest as (
  select known.type, min(known.created_at) as created_at
  from (
    select seen.type, seen.created_at from seen
    union all
    select earlier.key, cast(earlier.value as timestamptz)
    from pass
    cross join jsonb_each_text(pass.state -> 'types') as earlier
  ) as known
  group by known.type
)
select
  cast(pass.state || jsonb_build_object(
    'after', (select seen.job_id from seen order by seen.job_id desc limit 1),
    'types', (select jsonb_object_agg(oldest.type, oldest.created_at) from oldest)
  ) as text) as state,
  (select count(*) from seen) < :max_rows as complete
from pass

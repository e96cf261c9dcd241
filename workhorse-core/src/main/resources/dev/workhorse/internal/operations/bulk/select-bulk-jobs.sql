-- Adds those of the given jobs that a bulk action applies to, to its list. turn and place encode their order, which is
-- that of the queue: due time, then id. A redriven job ranks as the first job of its chain. Jobs that the action
-- postpones go newest first; otherwise later jobs of an ordered key would overtake them between two steps.
-- An action that removes jobs goes newest first too, and in stages, so that no removal starts a job that is still to
-- come: jobs that wait behind others, then parents before their children, and at each depth those that hold a key or a
-- slot last. A stage is longer than all due times.
-- Locks: the action.
-- Indexes: job_pk, job_run_pk, job_outcome_pk, bulk_action_pk.
with selected as (
  insert into workhorse.bulk_action_job (action_id, turn, place, job_id, replacements)
  select
    :id,
    direction.sign * greatest(1, extract(epoch from place.due_at) * 1000000) + stage.number * 300000000000000000,
    direction.sign * (
      cast(cast('x' || left(place.hex, 16) as bit(64)) as bigint) * 1e19
      + cast(cast('x' || substr(place.hex, 17, 15) as bit(60)) as bigint)
    ),
    given.id, (select job.replacements from workhorse.job where job.id = given.id)
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (
    with recursive chain as (
      select given.id, 0 as distance
      union all
      select (select link.redrive_of from workhorse.job as link where link.id = chain.id), chain.distance + 1
      from chain
      where chain.id is not null
    )
    select found.due_at, replace(cast(found.id as text), '-', '') as hex
    from (
      -- a wait without a timeout has no finite due time
      select least(greatest(run_at, placed_at), '9999-12-31') as due_at, coalesce(place_id, job_id) as id
      from workhorse.job_run
      where job_id = given.id
      union all
      (
        select workhorse.first_due_at(link.job), coalesce((link.job).place_id, chain.id)
        from chain
        cross join lateral (select job from workhorse.job where job.id = chain.id limit 1) as link
        where :recovers
        order by chain.distance desc
        limit 1
      )
    ) as found
    limit 1
  ) as place
  cross join lateral (select case when place.due_at <= :run_at or :removes then -1 else 1 end as sign) as direction
  cross join lateral (
    select coalesce((
      select 1 + 2 * least(coalesce(job.depth, 0), 13) + cast(run.holds_key or run.worker is not null as integer)
      from workhorse.job_run as run
      cross join lateral (select job.depth from workhorse.job where job.id = run.job_id limit 1) as job
      where :removes and run.job_id = given.id and run.after_id is null
    ), 0) as number
  ) as stage
  where workhorse.bulk_action_applies(:kind, given.id, :run_at)
  on conflict do nothing
  returning job_id
)
update workhorse.bulk_action
set total = total + (select count(*) from selected)
where id = :id

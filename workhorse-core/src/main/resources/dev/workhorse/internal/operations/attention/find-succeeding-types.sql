-- Returns the places, from 1, of the given groups of retrying jobs whose type works nevertheless: :factor times as many
-- of its jobs succeeded in the last 15 minutes, and it has gone on succeeding since the group's first failure. For
-- that, the latest 1,000 successes must hold as many jobs of the type as the group has, or 100.
-- Locks: none.
-- Indexes: type_history_pk, job_outcome_finished_idx, job_pk.
with history as materialized (
  select type, sum(succeeded) as jobs
  from workhorse.type_history
  where minutes = 1 and at >= (select workhorse.clock()) - interval '15 minutes' and type = any (cast(:types as text[]))
  group by type
),
-- It is read only as far as a group needs it.
latest as materialized (
  select (select type from workhorse.job where job.id = job_outcome.job_id) as type, finished_at
  from workhorse.job_outcome
  where state = 'succeeded' and keep_until is null
  order by finished_at desc
  limit 1000
)
select given.place
from unnest(cast(:types as text[]), cast(:jobs as bigint[]), cast(:since as timestamptz[]))
  with ordinality as given (type, jobs, since, place)
where case when (select history.jobs from history where history.type = given.type) >= :factor * given.jobs then (
  select true
  from latest
  where latest.type = given.type and latest.finished_at >= given.since
  offset least(given.jobs, 100) - 1
  limit 1
) end

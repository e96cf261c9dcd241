-- Adds a node's statistics per job type to the totals of one minute. The node collected them :age_ms ago, just after a
-- minute had ended, so they belong to that ended minute. The statement finds it by going back 30 seconds from the time
-- of collection.
-- Also records the duration of the longest handler call of each job type, and whether the type has ever succeeded.
-- Locks: the rows of that minute, then the longest runs, each in index order.
-- Indexes: type_history_pk, longest_run_pk.
with longest as (
  insert into workhorse.longest_run as known (type, run_ms, noted_at, succeeded)
  select type, run_ms, workhorse.clock(), succeeded > 0
  from unnest(
    cast(:types as text[]), cast(:longest_ms as bigint[]), cast(:succeeded as bigint[])
  ) as counted (type, run_ms, succeeded)
  where run_ms is not null
  order by type
  on conflict (type) do update
  set run_ms = greatest(excluded.run_ms, case when known.succeeded then known.run_ms / 2 else known.run_ms end),
      noted_at = excluded.noted_at,
      succeeded = known.succeeded or excluded.succeeded
  where excluded.run_ms > known.run_ms or known.noted_at < excluded.noted_at - interval '35 days'
    or excluded.succeeded and not known.succeeded
)
insert into workhorse.type_history as history (
  minutes, at, type, accepted, repeated, succeeded, failed, failed_attempts, postponements, waits, runs, errors
)
select
  1,
  (
    select date_trunc(
      'minute', workhorse.clock() - (cast(:age_ms as bigint) + 30000) * interval '1 millisecond', 'UTC'
    )
  ),
  type, accepted, repeated, succeeded, failed, failed_attempts, postponements,
  cast(waits as numeric), cast(runs as numeric), cast(errors as jsonb)
from unnest(
  cast(:types as text[]), cast(:accepted as bigint[]), cast(:repeated as bigint[]), cast(:succeeded as bigint[]),
  cast(:failed as bigint[]), cast(:failed_attempts as bigint[]), cast(:postponements as bigint[]),
  cast(:waits as text[]), cast(:runs as text[]), cast(:errors as text[])
) as counted (type, accepted, repeated, succeeded, failed, failed_attempts, postponements, waits, runs, errors)
order by type
\ir add-figures.part.sql

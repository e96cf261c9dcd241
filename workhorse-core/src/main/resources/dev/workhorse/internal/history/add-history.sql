-- Adds a node's figures to those of one minute. The node took them :age_ms ago, just after a minute had ended, so their
-- minute is that of 30 seconds earlier.
-- Locks: the rows of that minute, in index order.
-- Index: type_history_pk.
insert into workhorse.type_history as history (
  minutes, at, type, accepted, repeated, succeeded, failed, failed_attempts, postponements, waits, runs
)
select
  1,
  (
    select date_trunc(
      'minute', workhorse.clock() - (cast(:age_ms as bigint) + 30000) * interval '1 millisecond', 'UTC'
    )
  ),
  type, accepted, repeated, succeeded, failed, failed_attempts, postponements,
  cast(waits as numeric), cast(runs as numeric)
from unnest(
  cast(:types as text[]), cast(:accepted as bigint[]), cast(:repeated as bigint[]), cast(:succeeded as bigint[]),
  cast(:failed as bigint[]), cast(:failed_attempts as bigint[]), cast(:postponements as bigint[]),
  cast(:waits as text[]), cast(:runs as text[])
) as counted (type, accepted, repeated, succeeded, failed, failed_attempts, postponements, waits, runs)
order by type
\ir add-figures.part.sql

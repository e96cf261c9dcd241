-- Merges up to :max_rows per-minute rows of job statistics that are older than :minutes_kept_ms into the rows for their
-- hours, and returns how many it merged.
-- Locks: those minutes, then their hours.
-- Index: type_history_pk.
with moved as (
  delete from workhorse.type_history
  where ctid = any (array(
    select ctid
    from workhorse.type_history
    where minutes = 1
      and at < (select workhorse.clock() - cast(:minutes_kept_ms as bigint) * interval '1 millisecond')
    order by minutes, at, type
    limit :max_rows
  ))
  returning *
),
added as (
  insert into workhorse.type_history as history (
    minutes, at, type, accepted, repeated, succeeded, failed, failed_attempts, postponements, waits, runs, errors
  )
  select
    60, date_trunc('hour', at, 'UTC'), type, sum(accepted), sum(repeated), sum(succeeded), sum(failed),
    sum(failed_attempts), sum(postponements), sum(waits), sum(runs),
    workhorse.sum_errors(array_agg(errors) filter (where errors is not null))
  from moved
  group by 2, type
  \ir add-figures.part.sql
)
select count(*) as folded
from moved

-- Deletes up to :max_rows hourly rows of job statistics whose hour began more than :kept_ms ago.
-- Locks: the deleted rows.
-- Index: type_history_pk.
delete from workhorse.type_history
where ctid = any (array(
  select ctid
  from workhorse.type_history
  where minutes = 60
    and at < (select workhorse.clock() - cast(:kept_ms as bigint) * interval '1 millisecond')
  order by minutes, at, type
  limit :max_rows
))

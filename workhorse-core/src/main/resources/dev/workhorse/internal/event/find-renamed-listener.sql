-- Finds a new listener of a starting node that takes the place of a stored one: that one has the same event, queue
-- and :application, the node lacks its job type, and a live worker still runs its jobs.
-- Locks: none.
-- Indexes: declaration_pk; it scans worker, which is small.
select given.name as new_name, earlier.name as old_name
from unnest(cast(:names as text[]), cast(:listeners as text[])) as given (name, value)
join workhorse.declaration as earlier
  on earlier.kind = 'listener' and earlier.value -> 'event' = cast(given.value as jsonb) -> 'event'
where earlier.declared_by = cast(:application as text)
  and earlier.value -> 'queue' = cast(given.value as jsonb) -> 'queue'
  and earlier.name <> all (cast(:types as text[]))
  and not exists (select from workhorse.declaration as own where own.kind = 'listener' and own.name = given.name)
  and exists (
    select from workhorse.worker where earlier.name = any (worker.types) and worker.alive_until > workhorse.clock()
  )
order by given.name, earlier.name
limit 1

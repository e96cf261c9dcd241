-- Ends the durable listeners that no node declares any more, and returns their job types. Only a :worker decides that.
-- - After ten minutes, if it has taken the place of the listener's nodes: it has a plain handler for the job type, or
--   it is the same :application and works on the listener's queue.
-- - Otherwise after 30 days, because the listener's own workers may only be down.
-- Locks: the declarations to delete; skips locked ones.
-- Indexes: declaration_pk; it scans worker, which is small.
with moment as materialized (
  select workhorse.clock() as at
)
delete from workhorse.declaration
where declaration.kind = 'listener'
  and declaration.name = any (array(
    select listener.name
    from workhorse.declaration as listener
    join workhorse.worker as own on own.id = cast(:worker as uuid)
    where listener.kind = 'listener'
      and listener.declared_until < (select moment.at from moment) - case
        when listener.name = any (own.types) then interval '10 minutes'
        when listener.declared_by = cast(:application as text) and listener.value ->> 'queue' = any (own.queues)
          then interval '10 minutes'
        else interval '30 days'
      end
    for update of listener skip locked
  ))
returning declaration.name

-- Notes that the due jobs of :queues are being made ready, up to the due time :reached so far, so that the rest does
-- not count as stalled (find-stalled.sql). A note is renewed after :interval_ms. Its content is the latest position.
-- Readers use the one before, in taken_at, because other nodes may not have committed the batches just before :reached.
-- The rows lie among the looks at the issues, and are deleted like those once no node stores them any more.
-- Locks: the rows, in the order of their names.
-- Index: shared_look_pk.
insert into workhorse.shared_look as note (begun_at, name, role, taken_at, content)
select workhorse.clock(), 'backlog of ' || given.queue, '', cast(:reached as timestamptz), cast(:reached as text)
from unnest(cast(:queues as text[])) as given (queue)
order by given.queue
on conflict (name, role) do update
set begun_at = excluded.begun_at,
    taken_at = least(cast(note.content as timestamptz), excluded.taken_at),
    content = excluded.content
where note.begun_at <= excluded.begun_at - make_interval(secs => :interval_ms / 1000.0)
  or note.begun_at > workhorse.clock()

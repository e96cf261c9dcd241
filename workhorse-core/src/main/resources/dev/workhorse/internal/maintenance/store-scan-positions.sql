-- Stores how far scans of the clean-up have got, for the next node that starts. The rows lie among the looks at the
-- issues, and are deleted like those once no node stores them any more.
-- Locks: the rows, in the order of their names.
-- Index: shared_look_pk.
insert into workhorse.shared_look (begun_at, name, role, content)
select workhorse.clock(), given.name, '', given.position
from unnest(cast(:names as text[]), cast(:positions as text[])) as given (name, position)
order by given.name
on conflict (name, role) do update
set begun_at = excluded.begun_at,
    content = excluded.content

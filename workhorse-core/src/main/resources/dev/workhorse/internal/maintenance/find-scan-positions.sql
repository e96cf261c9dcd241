-- Reads how far any node has got with the given scans of the clean-up.
-- Locks: none.
-- Index: shared_look_pk.
select shared_look.name, shared_look.content as position
from workhorse.shared_look
where shared_look.name = any (cast(:names as text[]))
  and shared_look.role = ''

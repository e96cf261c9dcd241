-- Counts the jobs of the given types that succeeded in the last 15 minutes.
-- Locks: none.
-- Index: type_history_pk.
select type, sum(succeeded) as jobs
from workhorse.type_history
where minutes = 1 and at >= (select workhorse.clock()) - interval '15 minutes' and type = any (cast(:types as text[]))
group by type

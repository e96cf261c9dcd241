-- Records in the history of dismissed dead letters which copy does their work now. A dead letter gets one such entry
-- for each copy, however long ago it was dismissed. Unlike newer_id, the entry does not make dependents follow the
-- copy, and does not prevent a retry.
-- Locks: none. The caller has locked the dead letters.
-- Indexes: none.
insert into workhorse.job_event (job_id, at, kind, details)
select given.id, workhorse.clock(), 'dismissed', jsonb_build_object('as', cast(:copy as uuid))
from unnest(cast(:ids as uuid[])) as given (id)

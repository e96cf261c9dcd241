-- Makes concurrent repeats of an operator's request to start a job wait for each other. :name is the hash of the
-- request's id. This is a statement of its own, so that the next statement sees the job that the other request created.
-- Locks: an advisory lock on that name, until the transaction ends.
select true as locked
from pg_advisory_xact_lock(hashtextextended(:name, 0))

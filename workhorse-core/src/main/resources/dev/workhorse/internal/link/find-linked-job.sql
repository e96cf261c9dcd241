-- Returns whether a job is the callback of a group, or no row for an unknown job.
-- Locks: none.
-- Index: job_pk.
select job.options ->> 'members' is not null as callback
from workhorse.job
where job.id = :id

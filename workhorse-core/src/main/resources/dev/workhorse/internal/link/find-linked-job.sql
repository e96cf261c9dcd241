-- Tells whether a job is the callback of a group, which is the job that runs after all members of the group have ended.
-- Returns no row for an unknown job.
-- Locks: none.
-- Index: job_pk.
select job.options ->> 'members' is not null as callback
from workhorse.job
where job.id = :id

-- Finds a prerequisite of the given new dependent jobs that would make a job wait for itself. That happens if the
-- prerequisite is a dead letter whose key the dependent job has just taken, because a dependency follows a dead letter
-- to the job that has taken over from it (see stand_in).
-- Locks: none.
-- Indexes: job_link_pk and those of stand_in.
select link.waiter_id, link.place, link.job_id, link.kind
from unnest(cast(:ids as uuid[])) as given (id)
cross join lateral (select * from workhorse.job_link where job_link.waiter_id = given.id offset 0) as link
where workhorse.stand_in(link.job_id) = link.waiter_id
limit 1

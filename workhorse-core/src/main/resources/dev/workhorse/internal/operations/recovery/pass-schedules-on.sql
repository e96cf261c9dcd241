-- Updates recurring jobs after a redrive. Where a redriven dead letter (:ids) was the last job of a recurring job, the
-- new job (:new_ids) becomes the last job. That also holds for a removed recurring job, which may be created again.
-- Returns the names of the updated recurring jobs, without the removed ones.
-- Locks: the first statement waits for these recurring jobs, in name order. The second also locks the records of the
-- removed ones. The caller has locked the dead letters.
-- Indexes: job_pk, recurring_job_pk, removed_recurring_job_pk.
select count(*)
from (
  select given.id, (select occurrence ->> 'name' from workhorse.job where job.id = given.id) as name
  from unnest(cast(:ids as uuid[])) as given (id)
  order by name
) as letter
cross join lateral (
  select
  from workhorse.recurring_job
  where recurring_job.name = letter.name
    and recurring_job.last_job_id = letter.id
  for no key update
) as locked;
with removed as (
  update workhorse.removed_recurring_job
  set last_job_id = given.new_id
  from unnest(cast(:ids as uuid[]), cast(:new_ids as uuid[])) as given (id, new_id)
  where removed_recurring_job.name = (select occurrence ->> 'name' from workhorse.job where job.id = given.id)
    and removed_recurring_job.last_job_id = given.id
    -- The record outlasts the creation of a new recurring job, whose removal would wait for this lock.
    and (select true from workhorse.recurring_job where recurring_job.name = removed_recurring_job.name) is null
)
update workhorse.recurring_job
set last_job_id = given.new_id
from unnest(cast(:ids as uuid[]), cast(:new_ids as uuid[])) as given (id, new_id)
where recurring_job.name = (select occurrence ->> 'name' from workhorse.job where job.id = given.id)
  and recurring_job.last_job_id = given.id
returning recurring_job.name

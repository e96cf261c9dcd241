-- Updates recurring jobs after a redrive. Where a redriven dead letter (:ids) was the last job of a recurring job, the
-- new job (:new_ids) becomes the last job. Returns the names of the updated recurring jobs.
-- Locks: the first statement waits for these recurring jobs, in name order. The caller has locked the dead letters.
-- Indexes: job_pk, recurring_job_pk.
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
update workhorse.recurring_job
set last_job_id = given.new_id
from unnest(cast(:ids as uuid[]), cast(:new_ids as uuid[])) as given (id, new_id)
where recurring_job.name = (select occurrence ->> 'name' from workhorse.job where job.id = given.id)
  and recurring_job.last_job_id = given.id
returning recurring_job.name

-- A condition: the job given.id may have related jobs. It has a parent, a child, a prerequisite or a dependent, or it
-- was created by redriving (copying) a dead letter. The dependents of a job that it has replaced count as its own.
coalesce(
  (select coalesce(job.parent_id, job.redrive_of) is not null from workhorse.job where job.id = given.id)
  or (select true from workhorse.job where job.parent_id = given.id limit 1)
  or (select true from workhorse.links_to(given.id) limit 1)
  or (select true from workhorse.job_link where job_link.waiter_id = given.id limit 1),
  false
)

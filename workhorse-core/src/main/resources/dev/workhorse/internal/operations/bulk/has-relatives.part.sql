-- Whether the job given.id may have relatives: it has a parent, a child or a link, or a redrive created it.
coalesce(
  (select coalesce(job.parent_id, job.redrive_of) is not null from workhorse.job where job.id = given.id)
  or (select true from workhorse.job where job.parent_id = given.id limit 1)
  or (select true from workhorse.job_link where job_link.job_id = given.id limit 1)
  or (select true from workhorse.job_link where job_link.waiter_id = given.id limit 1),
  false
)

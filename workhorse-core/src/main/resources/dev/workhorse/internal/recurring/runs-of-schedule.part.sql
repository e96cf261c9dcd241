-- A subquery for the job_run rows of the recurring job named of_schedule: its last job, and its earlier runs that were
-- retried or redriven. Runs that hold-occurrences.sql has blocked to prevent an overlap are left out. If the last job
-- is itself retried or redriven, it is returned twice.
select job_run.*
from workhorse.job_run
where job_run.job_id = coalesce(
    (select last_job_id from workhorse.recurring_job where name = of_schedule),
    (select last_job_id from workhorse.removed_recurring_job where name = of_schedule)
  )
  and job_run.after_id is null
union all
select job_run.*
from workhorse.job_run
where job_run.schedule = of_schedule
  and job_run.after_id is null

-- The runs of the schedule of_schedule that are not held, as a query: its last job, and recovered occurrences. It
-- returns a recovered last job twice.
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

-- Selects the run that a request may change. That excludes a started job that a debounced request leaves alone, whose
-- worker would have to wait for the lock. Expects replaceable (id, also_started), from held.part.sql.
from workhorse.job_run
where job_run.job_id = replaceable.id
  and (replaceable.also_started or job_run.fence = 0 or (job_run.ahead and job_run.attempt = 0))

-- The from and where clauses that find the job_run row of the existing job that has an enqueue request's key, if the
-- request may change that row. A job that has started is left out if the request is a debounced one that will not touch
-- it, because locking its row would make its worker wait.
-- Expects replaceable (id, also_started), from held.part.sql.
from workhorse.job_run
where job_run.job_id = replaceable.id
  and (replaceable.also_started or job_run.fence = 0 or (job_run.ahead and job_run.attempt = 0))

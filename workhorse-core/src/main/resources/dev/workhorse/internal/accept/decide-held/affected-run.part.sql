-- The from and where clauses for an enqueue request whose key an existing job already has. They select that job's
-- job_run row, if the request may change it. Most debounced requests cannot change a job that has started. Its row is
-- then not selected, because locking it would make the job's worker wait.
-- Expects a row named replaceable, with the job's id and with also_started, which is true if the request may change
-- even a started job (see held.part.sql).
from workhorse.job_run
where job_run.job_id = replaceable.id
  and (
    replaceable.also_started or
    \ir ../../state/never-begun.part.sql
  )

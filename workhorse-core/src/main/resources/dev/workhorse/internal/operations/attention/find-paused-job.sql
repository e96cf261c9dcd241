-- Returns a row if a pause of a type or key covers a live job, even a running one.
-- Locks: none.
-- Indexes: job_run_pk, part_pause_end_idx.
select true
from workhorse.job_run as run
where run.job_id = :job_id and
  \ir ../../worker/pause/job-is-paused.part.sql

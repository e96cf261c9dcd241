-- Marks one job that is claimed ahead, so that it is purged unless its handler begins. Changes no row for any other
-- job.
-- Locks: the caller has locked the run.
-- Index: job_run_pk.
update workhorse.job_run
set purge_request = cast(:details as jsonb)
where job_id = :id
  and worker is not null
  and ahead

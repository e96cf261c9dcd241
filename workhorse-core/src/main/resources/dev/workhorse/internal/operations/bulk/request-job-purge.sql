-- Marks one job that is claimed ahead, like request-purge.sql. The caller has locked its run. Index: job_run_pk.
update workhorse.job_run
set purge_request = cast(:details as jsonb)
where job_id = :id
  and worker is not null
  and ahead

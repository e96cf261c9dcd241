-- Marks those of the given jobs that are claimed ahead, so that they are purged unless their handlers begin. Only their
-- node knows whether they have.
-- Locks: the caller has locked the runs.
-- Index: job_run_pk.
update workhorse.job_run
set purge_request = cast(:details as jsonb)
where job_run.ctid = any (array(
  select (select ctid from workhorse.job_run where job_id = given.id and worker is not null and ahead)
  from unnest(cast(:ids as uuid[])) as given (id)
))

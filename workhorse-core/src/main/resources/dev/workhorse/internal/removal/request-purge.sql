-- Requests the purge (deletion) of those of the given jobs that a worker has prefetched: claimed before it had a free
-- thread (job_run.ahead). Only that worker knows whether the handler has started, so the purge is carried out later,
-- and only if the handler has not.
-- Locks: the caller has locked the job_run rows.
-- Index: job_run_pk.
update workhorse.job_run
set purge_request = cast(:details as jsonb)
where job_run.ctid = any (array(
  select (select ctid from workhorse.job_run where job_id = given.id and worker is not null and ahead)
  from unnest(cast(:ids as uuid[])) as given (id)
))

-- Returns the ids of the jobs that must not start while a lingering handler runs, which is a handler that has not
-- returned although its attempt is over. These jobs would overlap with the handler:
-- - a newer job that has taken over the deduplication or debounce key of the handler's job, if its request forbids
--   running both at once (the request options named latest and followUp do);
-- - the job that this newer job waits for, which is ready again if its attempt was aborted or its node stopped it;
-- - the other scheduled runs (occurrences) of the handler's recurring job, unless that recurring job allows overlap.
-- Locks nothing. Indexes: job_key_hash_uq, job_run_pk, recurring_job_pk, worker_pk; it scans lingering_handler, which
-- is nearly always empty.
-- This is a stored function because all claims and the explanation of a waiting job share this rule.
create function workhorse.held_back_jobs() returns uuid[]
language plpgsql stable
as $$
begin
  return array(
    select held.id
    from workhorse.live_lingering_handler as handler
    cross join lateral (
      select unnest(array[job.id, (select after_id from workhorse.job_run where job_run.job_id = job.id)]) as id
      from workhorse.job
      where job.key_hash = handler.key_hash and job.key_exclusive
      union all
      select unnest(array[handler.job_id, recurring_job.last_job_id])
      from workhorse.recurring_job
      where recurring_job.name = handler.schedule and not recurring_job.overlap
      union all
      select handler.job_id
      where handler.schedule is not null
        and (select true from workhorse.recurring_job where recurring_job.name = handler.schedule) is null
      offset 0
    ) as held
    where held.id is not null
  );
end
$$;

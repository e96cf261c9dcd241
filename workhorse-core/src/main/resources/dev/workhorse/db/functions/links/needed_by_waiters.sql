-- Returns those of the given finished jobs that retention must keep, because they are prerequisites of a live job or of
-- a dead letter. A job also counts as a prerequisite if it has taken over the work of one, for example as its redrive.
-- Takes no lock itself: the caller has locked the jobs. Indexes: job_link_job_idx, job_waiter_pk, job_pk, job_run_pk,
-- job_outcome_pk.
-- This is a stored function because its query takes a new snapshot, so it sees links that were committed before the
-- caller got its locks.
create function workhorse.needed_by_waiters(jobs uuid[]) returns setof uuid
language plpgsql volatile strict
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
begin
  return query
  select given.id
  from unnest(jobs) as given (id)
  where (
    select true
    from workhorse.links_to(given.id) as link
    where (select true from workhorse.job_run where job_id = link.waiter_id)
      or (select state = 'failed' from workhorse.job_outcome where job_id = link.waiter_id)
    limit 1
  );
end
$$;

-- Returns those of the given jobs that retention must keep, because a live job or a dead letter depends on them or on a
-- job that they took over from.
-- Takes no lock itself: the caller has locked the jobs. Indexes: job_link_job_idx, job_waiter_pk, job_pk, job_run_pk,
-- job_outcome_pk.
-- A function because its query takes a new snapshot, so it sees links that were committed before the caller got its
-- locks.
create function workhorse.kept_for_waiters(jobs uuid[]) returns setof uuid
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

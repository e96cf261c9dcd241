-- Returns the prerequisites of a dependent job, or the members of a group given its callback, with their states. place
-- is the position in the list of prerequisites. For a prerequisite that was removed, the state is the one that the last
-- dependency check saw, or "removed" if no check saw the job end.
-- Locks nothing. Indexes: job_link_pk, job_waiter_pk, job_outcome_pk, job_run_pk.
-- This is a stored function because several statements list or count prerequisites.
create function workhorse.links_of(of_waiter uuid)
returns table (place integer, job_id uuid, kind text, own boolean, state text)
language sql stable
as $$
  select job_link.place, target.id, job_link.kind, job_link.own, coalesce(
    target.state,
    \ir ../../../internal/link/unseen-state.part.sql
  )
  from workhorse.job_link
  cross join lateral workhorse.link_target(job_link.job_id) as target
  where job_link.waiter_id = of_waiter
$$;

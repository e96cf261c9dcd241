-- Returns the prerequisites of a waiter, which is a dependent job or a group's callback, with their states. place is
-- the position in the waiter's list. A removed job keeps the state that the last check saw, or is "removed" if no check
-- saw it end.
-- Locks nothing. Indexes: job_link_pk, job_waiter_pk, job_outcome_pk, job_run_pk.
-- A function because several statements list or count prerequisites.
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

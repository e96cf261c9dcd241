-- Resolves a prerequisite of a dependent job. Returns the id and state of the job that now does the prerequisite's
-- work: the job itself, a new job that repeats it after a failure (a redrive), or a newer job that has replaced it (see
-- the function stand_in).
-- A job that a newer request superseded is reported as cancelled if no job that took over from it is known. The state
-- is null if the job was removed, unless its success was recorded before the removal (by the function
-- bridge_successors).
-- Locks nothing. Indexes: job_outcome_pk, job_run_pk.
-- This is a stored function because dependency checks and lists of prerequisites must see the same state.
create function workhorse.link_target(of_job uuid) returns table (id uuid, state text)
language sql stable
as $$
  select target.id, coalesce(
    case
      when target.id = of_job then replace(linked.ended, 'superseded', 'cancelled')
      else (select replace(state, 'superseded', 'cancelled') from workhorse.job_outcome where job_id = target.id)
    end,
    (select cast(state as text) from workhorse.job_run where job_id = target.id),
    (select 'succeeded' from workhorse.job_outcome where job_id = of_job and successor_succeeded)
  )
  from (select (select state from workhorse.job_outcome where job_id = of_job) as ended offset 0) as linked
  cross join lateral (
    select case when linked.ended in ('failed', 'superseded') then workhorse.stand_in(of_job) else of_job end as id
    offset 0
  ) as target
  offset 0
$$;

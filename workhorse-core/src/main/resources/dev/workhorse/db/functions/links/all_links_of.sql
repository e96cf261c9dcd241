-- Returns all prerequisites of a dependent job, or the members of a group given its callback job, with their states, in
-- no particular order. The function links_of returns the same states, but this one is faster for a large group: it
-- looks up the job that now does a prerequisite's work only if a newer request has replaced the prerequisite, or
-- another job has taken over its work.
-- Locks nothing. Indexes: job_link_pk, job_waiter_pk, job_outcome_pk, job_run_pk, job_pk, job_event_pk.
-- This is a stored function because it needs merge joins, which read each index in one pass instead of once for each
-- job.
create function workhorse.all_links_of(of_waiter uuid) returns table (job_id uuid, state text)
language plpgsql stable strict
set enable_seqscan = off
set enable_bitmapscan = off
set enable_nestloop = off
set enable_hashjoin = off
set enable_sort = off
set plan_cache_mode = force_generic_plan
set jit = off
set work_mem = '16MB'
as $$
#variable_conflict use_column
declare
  ids uuid[] := array(select job_id from workhorse.job_link where waiter_id = of_waiter);
begin
  return query
  with job_link as (
    select
      link.*, coalesce(outcome.state, cast(run.state as text)) as state,
      case outcome.state
        when 'superseded' then true
        when 'failed' then (select true from workhorse.taken_over_by(link.job_id) limit 1)
      end as leads_on
    -- "offset 0" keeps the planner from reading all of job_link_job_idx for its order.
    from (select job_id, place, ended from workhorse.job_link where waiter_id = of_waiter offset 0) as link
    left join (select job_id, state from workhorse.job_run where job_id = any (ids)) as run using (job_id)
    left join (select job_id, state from workhorse.job_outcome where job_id = any (ids)) as outcome using (job_id)
    offset 0
  )
  select
    case when leads_on then (select id from workhorse.link_target(job_link.job_id)) else job_link.job_id end,
    coalesce(
      case when leads_on then (select state from workhorse.link_target(job_link.job_id)) else job_link.state end,
      \ir ../../../internal/link/unseen-state.part.sql
    )
  from job_link;
end
$$;

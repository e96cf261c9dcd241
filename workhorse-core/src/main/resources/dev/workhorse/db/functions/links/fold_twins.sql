-- Collapses interchangeable jobs ("twins") into one row, so that the graph of a large workflow is cheap to read. Twins
-- have the same type, queue, state, parent, prerequisites and dependents, and no other relation to any job.
-- Returns each of the given jobs once. A set of more than min_twins twins comes as one row: id is the oldest job, and
-- twins has all their ids. The job whose id is passed as "apart" is never collapsed. If all jobs are members of one
-- group, pass its callback as of_group to save comparing those links. Nothing is collapsed if the jobs have max_ties or
-- more relations of one kind.
-- Locks nothing. Indexes: job_pk, job_child_uq, job_newer_idx, job_run_pk, job_outcome_pk, job_event_pk, job_link_pk,
-- job_link_job_idx.
-- This is a stored function because it needs merge joins, which read each index in one pass instead of once for each
-- job.
create function workhorse.fold_twins(ids uuid[], apart uuid, of_group uuid, min_twins integer, max_ties integer)
returns table (id uuid, twins uuid[])
language plpgsql stable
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
  tied uuid[] := array(
    select parent_id from workhorse.job where parent_id = any (ids)
    union all
    select newer_id from workhorse.job where newer_id = any (ids)
    limit max_ties
  );
  removed uuid[] := case
    when (select count(*) from workhorse.job where id = any (ids)) < cardinality(ids)
    then array(select unnest(ids) except select id from workhorse.job where id = any (ids))
  end;
begin
  return query
  with alike as (
    select
      array_agg(job.id) as ids,
      greatest(cardinality(tied), sum(sum(waiters.links)) over (), sum(sum(awaited.links)) over ()) as ties
    from (
      (
        select id, type, queue, parent_id, redrive_of is not null or occurrence is not null as may_stand_in
        from workhorse.job
        where id = any (ids)
        order by id
      )
      union all
      (select id, null, null, null, false from unnest(removed) as id order by id)
    ) as job
    left join (
      select job_id, case when
        \ir ../../../internal/operations/query/awaits-retry.part.sql
      then 'retrying' else cast(state as text) end as state
      from workhorse.job_run
      where job_id = any (ids)
      order by job_id
    ) as run on run.job_id = job.id
    left join (
      select job_id, state from workhorse.job_outcome where job_id = any (ids)
    ) as outcome on outcome.job_id = job.id
    -- Jobs with the same dependents have the same sum of hashes.
    left join (
      select job_id, count(*) as links, sum(uuid_hash_extended(waiter_id, hashtext(kind))) as hash
      from (
        select job_id, waiter_id, kind
        from workhorse.job_link
        where job_id = any (ids) and (waiter_id = of_group and kind = 'member') is not true
        order by job_id
        limit max_ties
      ) as link
      group by job_id
    ) as waiters on waiters.job_id = job.id
    left join (
      select waiter_id, count(*) as links, sum(uuid_hash_extended(job_id, hashtext(kind))) as hash
      from (
        select job_id, waiter_id, kind
        from workhorse.job_link
        where waiter_id = any (ids)
        order by waiter_id
        limit max_ties
      ) as link
      group by waiter_id
    ) as awaited on awaited.waiter_id = job.id
    group by
      job.type, job.queue, job.parent_id, coalesce(run.state, outcome.state), waiters.hash, awaited.hash,
      case
        when job.id = apart or job.may_stand_in or job.id in (select unnest(tied)) then job.id
        when outcome.state in ('failed', 'superseded') then (select job.id from workhorse.taken_over_by(job.id) limit 1)
      end
  )
  select twin.*
  from alike
  cross join lateral (select cardinality(alike.ids) > min_twins and alike.ties < max_ties as folded) as verdict
  cross join lateral (
    select (select id from (select unnest(alike.ids) as id) as twin order by id limit 1), alike.ids where verdict.folded
    union all
    select unnest(alike.ids), null where not verdict.folded
  ) as twin
  order by cardinality(alike.ids) desc;
end
$$;

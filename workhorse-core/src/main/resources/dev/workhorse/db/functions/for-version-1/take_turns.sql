-- Selects the jobs of a claim from a queue with limits per key, and returns their ctids (places). It visits the keys in
-- turn, locks those with capacity, and counts their running jobs again. Only nodes of schema version 1 call it; newer
-- ones call lock_jobs_in_turns.
-- Tries the advisory locks of the keys, then locks the runs, and never waits. Indexes: job_run_turn_idx,
-- job_run_running_idx, job_run_holder_idx, job_run_pk.
-- A function because the jobs must be counted in a snapshot taken after their keys are locked.
create function workhorse.take_turns(
  of_queue text, known_types text[], most integer, most_passed integer, seats integer, starts integer, period_ms bigint,
  in_order boolean, first_key text, freed_keys text[], inout at_rank integer, inout at_round integer, inout at_key text,
  out places tid[], out early boolean, out busy boolean, out used_up boolean
)
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
as $$
declare
  locked_keys text[];
  locked_ranks integer[];
  found integer;
begin
  with recursive turn (step, rank, round, key, keys, ranks, passed, busy, used_up) as (
    select 1, at_rank, at_round, at_key, cast('{}' as text[]), cast('{}' as integer[]), 0, false, false
    union all
    select
      turn.step + 1, next.rank, next.round, next.key,
      case when seat.locked then turn.keys || array_fill(next.key, array[job.count]) else turn.keys end,
      case when seat.locked then turn.ranks || array_fill(next.rank, array[job.count]) else turn.ranks end,
      turn.passed + case when next.has_jobs and seat.locked is not true then 1 else 0 end,
      turn.busy or seat.locked is false, turn.used_up or (next.is_known and coalesce(rate.starts <= 0, false))
    from turn
    cross join lateral (
      select turn.rank, turn.round, following.key, true as has_jobs, following.is_known
      from (
        select
          case job_run.state when 'ready' then job_run.concurrency_key end as key,
          job_run.type = any (known_types) as is_known
        from workhorse.job_run
        where job_run.queue = of_queue
          and -job_run.priority = turn.rank
          and case job_run.state when 'ready' then job_run.concurrency_key end > turn.key
        order by case job_run.state when 'ready' then job_run.concurrency_key end
        limit 1
      ) as following
      where turn.round = 1
        or following.key <= first_key
      union all
      select turn.rank, 2, '', false, false
      where turn.round = 1
      union all
      (
        select -job_run.priority, 1, first_key, false, false
        from workhorse.job_run
        where job_run.queue = of_queue
          and -job_run.priority > turn.rank
          and case job_run.state when 'ready' then job_run.concurrency_key end is not null
        order by -job_run.priority
        limit 1
      )
      -- of the first part that has any
      limit 1
    ) as next
    cross join lateral (
      select
        case when next.has_jobs and starts is not null
        then workhorse.free_starts(of_queue, next.key, starts, period_ms) end as starts,
        -- of a higher priority
        cardinality(array_positions(turn.keys, next.key)) as taken
      offset 0
    ) as rate
    cross join lateral (
      select
        case when next.has_jobs then least(most, rate.starts - rate.taken, seats - rate.taken - (
          select count(*)
          from (
            select
            from workhorse.job_run
            where job_run.queue = of_queue and job_run.concurrency_key = next.key and job_run.state = 'running'
            limit coalesce(seats, 0)
          ) as running
        )) else 0 end as jobs
      offset 0
    ) as room
    cross join lateral (
      select
        case
          when room.jobs <= 0 then 0
          when in_order
          then cast(coalesce((
            select job_run.state = 'ready' and job_run.type = any (known_types)
            from workhorse.job_run
            where job_run.queue = of_queue and job_run.concurrency_key = next.key and job_run.holds_key
            order by job_run.state = 'ready', job_run.run_at, job_run.job_id
            limit 1
          ), next.is_known) as integer)
          when next.is_known and room.jobs = 1 then 1
          else (
            select cast(count(*) as integer)
            from (
              select
              from workhorse.job_run
              where job_run.queue = of_queue
                and -job_run.priority = next.rank
                and case job_run.state when 'ready' then job_run.concurrency_key end = next.key
                and job_run.type = any (known_types)
              limit room.jobs
            ) as ready
          )
        end as count
    ) as job
    cross join lateral (
      select
        case
          when job.count > 0
          then pg_try_advisory_xact_lock(hashtextextended(concat_ws(' ', '${schema}', of_queue, next.key), 0))
        end as locked
      offset 0
    ) as seat
    where cardinality(turn.keys) < most
      and turn.passed < most_passed
  )
  select turn.rank, turn.round, turn.key, turn.keys, turn.ranks, turn.passed = most_passed, turn.busy, turn.used_up
  into at_rank, at_round, at_key, locked_keys, locked_ranks, early, busy, used_up
  from turn
  order by turn.step desc
  limit 1;
  found := cardinality(locked_keys);
  if early then
    select
      locked_keys || coalesce(array_agg(freed.key) filter (where freed.locked), '{}'),
      locked_ranks || coalesce(array_agg(at_rank) filter (where freed.locked), '{}'),
      busy or coalesce(bool_or(not freed.locked), false)
    into locked_keys, locked_ranks, busy
    from (
      select
        given.key,
        pg_try_advisory_xact_lock(hashtextextended(concat_ws(' ', '${schema}', of_queue, given.key), 0)) as locked
      from unnest(freed_keys) as given (key)
      where given.key <> all (locked_keys)
      offset 0
    ) as freed;
  end if;
  with recursive level (rank) as (
    select cast(-32768 as integer)
    union all
    select (
      select -job_run.priority
      from workhorse.job_run
      where job_run.queue = of_queue
        and -job_run.priority > level.rank
        and case job_run.state when 'ready' then job_run.concurrency_key end is not null
      order by -job_run.priority
      limit 1
    )
    from level
    where level.rank is not null
  ),
  seat as materialized (
    select turn.key, turn.rank, least(most, seats - running.count, rate.free) as free, rate.free <= 0 as is_used_up
    from (
      select given.key, max(given.rank) as rank
      from unnest(locked_keys, locked_ranks) as given (key, rank)
      group by given.key
    ) as turn
    cross join lateral (
      select count(*) as count
      from (
        select
        from workhorse.job_run
        where job_run.queue = of_queue and job_run.concurrency_key = turn.key and job_run.state = 'running'
        limit coalesce(seats, 0)
      ) as running
    ) as running
    cross join lateral (
      select
        case when starts is not null then workhorse.free_starts(of_queue, turn.key, starts, period_ms) end as free
      offset 0
    ) as rate
  ),
  job as materialized (
    select next.place
    from seat
    cross join lateral (
      select job.place
      from level
      cross join lateral (
        select job_run.ctid as place
        from workhorse.job_run
        where job_run.queue = of_queue
          and -job_run.priority = level.rank
          and case job_run.state when 'ready' then job_run.concurrency_key end = seat.key
          and job_run.type = any (known_types)
        order by job_run.run_at, job_run.job_id
        limit seat.free
        for no key update skip locked
      ) as job
      where level.rank between -32767 and seat.rank
      limit seat.free
    ) as next
    where not in_order
      and seat.free > 0
    union all
    select next.place
    from seat
    cross join lateral (
      (
        select job_run.job_id
        from workhorse.job_run
        where job_run.queue = of_queue and job_run.concurrency_key = seat.key and job_run.holds_key
        order by job_run.state = 'ready', job_run.run_at, job_run.job_id
        limit 1
      )
      union all
      (
        select first.job_id
        from level
        cross join lateral (
          select job_run.run_at, job_run.job_id
          from workhorse.job_run
          where job_run.queue = of_queue
            and -job_run.priority = level.rank
            and case job_run.state when 'ready' then job_run.concurrency_key end = seat.key
          order by job_run.run_at, job_run.job_id
          limit 1
        ) as first
        where level.rank > -32768
        order by first.run_at, first.job_id
        limit 1
      )
      limit 1
    ) as head
    cross join lateral (
      select job_run.ctid as place
      from workhorse.job_run
      where job_run.job_id = head.job_id
        and concat(job_run.state) = 'ready'
        and job_run.type = any (known_types)
      for no key update skip locked
    ) as next
    where in_order
      and seat.free > 0
  )
  select array(select job.place from job), used_up or exists (select from seat where seat.is_used_up)
  into places, used_up;
  early := early or (found >= most and cardinality(places) < most);
end
$$;

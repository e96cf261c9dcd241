--liquibase formatted sql

-- Generated from db/functions by .ci/generate-schema. Do not edit.
--changeset workhorse:8-functions splitStatements:false
create or replace function ${schema}.lock_keyed_events() returns boolean
language plpgsql
as $$
begin
  perform pg_advisory_xact_lock(hashtextextended('workhorse events of ${schema}', 0));
  return true;
end
$$;

create or replace function ${schema}.count_unpaused_jobs(max_jobs bigint)
returns table (queue text, type text, jobs bigint)
language sql volatile rows 10
set enable_seqscan = off
set enable_bitmapscan = off
set enable_sort = off
set jit = off
as $$
with recursive head (of_queue, row_no) as (
  select cast('' as text), 0
  union all
  select next.queue, head.row_no + 1
  from head
  cross join lateral (
    select job_run.queue
    from ${schema}.job_run
    where job_run.state = 'ready' and job_run.queue > head.of_queue
    order by job_run.queue
    limit 1
  ) as next
  where head.row_no < 1000
)
select scanned.queue, scanned.type, count(*)
from (
  select run.queue, run.type
  from head
  cross join lateral (
with recursive parked (keyless, rank) as (
  select keyless, ${schema}.last_claimed_rank() from (values (false), (true)) as kind (keyless)
  union all
  select parked.keyless, next.rank
  from parked
  cross join lateral (
    select -job_run.priority as rank
    from ${schema}.job_run
    where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = parked.keyless
      and -job_run.priority > parked.rank
    order by -job_run.priority
    limit 1
  ) as next
),
claimed (keyless, first_rank, last_rank) as materialized (
  select keyless, rank, rank
  from parked
  where rank > ${schema}.last_claimed_rank()
    and rank not in (
      select rank from ${schema}.part_pause where queue = of_queue and until > (select ${schema}.clock())
    )
  union all
  select keyless, cast(-32768 as smallint), rank from parked where rank = ${schema}.last_claimed_rank()
)
select of_queue as queue, ready.*
from claimed
cross join lateral (
  select job_run.job_id, job_run.type, job_run.concurrency_key, job_run.run_at
  from ${schema}.job_run
  where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = claimed.keyless
    and -job_run.priority between claimed.first_rank and claimed.last_rank
  order by -job_run.priority, job_run.run_at, job_run.job_id
) as ready
limit max_jobs
  ) as run
  where not
(
  (run.queue, run.type) in (
    select queue, type from ${schema}.part_pause where concurrency_key = '' and until > (select ${schema}.clock())
  )
  or (run.queue, coalesce(run.concurrency_key, '')) in (
    select queue, concurrency_key from ${schema}.part_pause where type = '' and until > (select ${schema}.clock())
  )
  or (run.queue, run.type, coalesce(run.concurrency_key, '')) in (
    select queue, type, concurrency_key
    from ${schema}.part_pause
    where type <> '' and concurrency_key <> '' and until > (select ${schema}.clock())
  )
)
  limit max_jobs
) as scanned
group by scanned.queue, scanned.type
$$;

create or replace function ${schema}.jobs_to_claim(of_queue text, max_jobs bigint)
returns table (job_id uuid, type text, concurrency_key text, run_at timestamptz, paused boolean)
language sql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
select
  run.job_id, run.type, run.concurrency_key, run.run_at,
(
  (run.queue, run.type) in (
    select queue, type from ${schema}.part_pause where concurrency_key = '' and until > (select ${schema}.clock())
  )
  or (run.queue, coalesce(run.concurrency_key, '')) in (
    select queue, concurrency_key from ${schema}.part_pause where type = '' and until > (select ${schema}.clock())
  )
  or (run.queue, run.type, coalesce(run.concurrency_key, '')) in (
    select queue, type, concurrency_key
    from ${schema}.part_pause
    where type <> '' and concurrency_key <> '' and until > (select ${schema}.clock())
  )
)
from (
with recursive parked (keyless, rank) as (
  select keyless, ${schema}.last_claimed_rank() from (values (false), (true)) as kind (keyless)
  union all
  select parked.keyless, next.rank
  from parked
  cross join lateral (
    select -job_run.priority as rank
    from ${schema}.job_run
    where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = parked.keyless
      and -job_run.priority > parked.rank
    order by -job_run.priority
    limit 1
  ) as next
),
claimed (keyless, first_rank, last_rank) as materialized (
  select keyless, rank, rank
  from parked
  where rank > ${schema}.last_claimed_rank()
    and rank not in (
      select rank from ${schema}.part_pause where queue = of_queue and until > (select ${schema}.clock())
    )
  union all
  select keyless, cast(-32768 as smallint), rank from parked where rank = ${schema}.last_claimed_rank()
)
select of_queue as queue, ready.*
from claimed
cross join lateral (
  select job_run.job_id, job_run.type, job_run.concurrency_key, job_run.run_at
  from ${schema}.job_run
  where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = claimed.keyless
    and -job_run.priority between claimed.first_rank and claimed.last_rank
  order by -job_run.priority, job_run.run_at, job_run.job_id
) as ready
limit max_jobs
) as run
$$;

create or replace function ${schema}.measure_demand(of_queue text, max_jobs bigint)
returns table (jobs bigint, ready_since timestamptz)
language sql volatile rows 1
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
select
  case when count(*) = max_jobs then max_jobs else count(*) filter (where not paused) end,
  coalesce(min(run_at) filter (where not paused), case when count(*) = max_jobs then min(run_at) end)
from (
  select
    run.run_at,
(
  (run.queue, run.type) in (
    select queue, type from ${schema}.part_pause where concurrency_key = '' and until > (select ${schema}.clock())
  )
  or (run.queue, coalesce(run.concurrency_key, '')) in (
    select queue, concurrency_key from ${schema}.part_pause where type = '' and until > (select ${schema}.clock())
  )
  or (run.queue, run.type, coalesce(run.concurrency_key, '')) in (
    select queue, type, concurrency_key
    from ${schema}.part_pause
    where type <> '' and concurrency_key <> '' and until > (select ${schema}.clock())
  )
)
  from (
with recursive parked (keyless, rank) as (
  select keyless, ${schema}.last_claimed_rank() from (values (false), (true)) as kind (keyless)
  union all
  select parked.keyless, next.rank
  from parked
  cross join lateral (
    select -job_run.priority as rank
    from ${schema}.job_run
    where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = parked.keyless
      and -job_run.priority > parked.rank
    order by -job_run.priority
    limit 1
  ) as next
),
claimed (keyless, first_rank, last_rank) as materialized (
  select keyless, rank, rank
  from parked
  where rank > ${schema}.last_claimed_rank()
    and rank not in (
      select rank from ${schema}.part_pause where queue = of_queue and until > (select ${schema}.clock())
    )
  union all
  select keyless, cast(-32768 as smallint), rank from parked where rank = ${schema}.last_claimed_rank()
)
select of_queue as queue, ready.*
from claimed
cross join lateral (
  select job_run.job_id, job_run.type, job_run.concurrency_key, job_run.run_at
  from ${schema}.job_run
  where job_run.queue = of_queue and job_run.state = 'ready' and (job_run.concurrency_key is null) = claimed.keyless
    and -job_run.priority between claimed.first_rank and claimed.last_rank
  order by -job_run.priority, job_run.run_at, job_run.job_id
) as ready
limit max_jobs
  ) as run
) as job (run_at, paused)
$$;

create or replace function ${schema}.store_part_pause(
  of_queue text, of_type text, of_key text, ends_at timestamptz, of_source text, actor text, why text
) returns text
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
declare
  stored ${schema}.part_pause;
  moment timestamptz;
  drawn smallint;
begin
  for tries in 1..1000 loop
    select * into stored
    from ${schema}.part_pause
    where (queue, type, concurrency_key) = (of_queue, of_type, of_key)
    for no key update;
    moment := ${schema}.clock();
    if (stored.source, stored.until) = (of_source, ends_at) or (of_source = 'handler' and stored.until >= ends_at) then
      return 'unchanged';
    end if;
    if (stored.source = of_source and stored.until > moment) is not true and (
      select count(*) >= 1000
      from ${schema}.part_pause
      where source = of_source and (concurrency_key = '') = (of_key = '') and until > moment
    ) then
      return 'too-many';
    end if;
    if stored.id is not null then
      update ${schema}.part_pause
      set id = case when until > moment then id else gen_random_uuid() end,
          paused_at = case when until > moment then paused_at else moment end,
          until = ends_at, source = of_source, paused_by = actor, reason = why
      where (queue, type, concurrency_key) = (of_queue, of_type, of_key);
      return 'stored';
    end if;
    drawn := ${schema}.last_claimed_rank() + case '' when of_key then 1 when of_type then 2 else 3 end
      + 3 * abs(hashtextextended(of_type || of_key, tries) % 10000);
    insert into ${schema}.part_pause (
      id, queue, type, concurrency_key, rank, paused_at, until, source, paused_by, reason
    )
    select gen_random_uuid(), of_queue, of_type, of_key, drawn, moment, ends_at, of_source, actor, why
    where (
      select true
      from (values (false), (true)) as kind (keyless)
      cross join lateral (
        select job_run.type, job_run.concurrency_key
        from ${schema}.job_run
        where job_run.queue = of_queue and job_run.state = 'ready'
          and (job_run.concurrency_key is null) = kind.keyless and -job_run.priority = drawn
        order by job_run.run_at
        limit 1
      ) as parked
      where (of_type in ('', parked.type) and of_key in ('', parked.concurrency_key)) is not true
      limit 1
    ) is null
    on conflict do nothing;
    if found then
      return 'stored';
    end if;
  end loop;
  return 'too-many';
end
$$;

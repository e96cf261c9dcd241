--liquibase formatted sql

-- A claim from a queue that has limits for each concurrency key. A null limit does not apply.
--changeset workhorse:2-key-claim
create type ${schema}.key_claim as (
  queue text,
  types text[],
  max_jobs integer,
  max_running integer,
  max_starts integer,
  span_ms bigint,
  ordered boolean
);

--changeset workhorse:2-capacity
create type ${schema}.capacity as (jobs integer, rate_free_at timestamptz);

-- Locks a queue until the transaction ends, and tells how many more of its jobs may start. If its rate is used up, it
-- also tells when to ask again. In a volatile function each query sees what was committed before it, so the count
-- includes every claim that held the lock before.
--changeset workhorse:2-lock-queue splitStatements:false
create function ${schema}.lock_queue(of_queue text, max_running integer, max_starts integer, span_ms bigint)
returns ${schema}.capacity
language plpgsql volatile
set enable_seqscan = off
set jit = off
as $$
declare
  moment timestamptz;
  jobs integer;
  started integer;
  rate_free_at timestamptz;
begin
  perform pg_advisory_xact_lock(${schema}.limit_lock(of_queue, null));
  if max_running is not null then
    select max_running - count(*) - case
      when exists (select from ${schema}.lingering_handler) then cardinality(${schema}.lingering_keys(of_queue)) else 0
    end
    into jobs
    from (
      select from ${schema}.job_run where job_run.queue = of_queue and job_run.state = 'running' limit max_running
    ) as running;
  end if;
  if max_starts is not null then
    moment := ${schema}.clock();
    select recent.count, case when recent.count >= max_starts then recent.fewer_at end into started, rate_free_at
    from ${schema}.recent_starts(of_queue, '', span_ms, moment) as recent;
  end if;
  return (greatest(0, least(jobs, max_starts - coalesce(started, 0))), rate_free_at);
end
$$;

-- Locks a concurrency key until the transaction ends, unless another claim has it.
--changeset workhorse:2-try-lock-key splitStatements:false
create function ${schema}.try_lock_key(of_queue text, of_key text) returns boolean
language sql volatile
as $$
select pg_try_advisory_xact_lock(${schema}.limit_lock(of_queue, of_key))
$$;

-- Tells how many more jobs of a concurrency key may start, and when to ask again if its rate is used up.
--changeset workhorse:2-key-capacity splitStatements:false
create function ${schema}.key_capacity(claim ${schema}.key_claim, of_key text, moment timestamptz)
returns table (jobs bigint, rate_free_at timestamptz)
language sql stable
as $$
select
  least(
    claim.max_jobs,
    claim.max_starts - coalesce(recent.count, 0),
    case when claim.max_running is not null then
      claim.max_running - coalesce(cardinality(array_positions(
        (select ${schema}.lingering_keys(claim.queue) from ${schema}.lingering_handler limit 1), of_key
      )), 0) - (
        select count(*)
        from (
          select
          from ${schema}.job_run
          where job_run.queue = claim.queue and job_run.concurrency_key = of_key and job_run.state = 'running'
          limit claim.max_running
        ) as running
      )
    end
  ),
  case when recent.count >= claim.max_starts then recent.fewer_at end
from (select) as always
left join ${schema}.recent_starts(claim.queue, of_key, claim.span_ms, moment) as recent on true
offset 0
$$;

--liquibase formatted sql

-- A log does not depend on the rate that a node applies, so a changed rate takes effect at once. Starts are numbered,
-- so counting those of any span takes two lookups.
--changeset workhorse:2-start-log
create table ${schema}.start_log (
  queue text not null,
  concurrency_key text not null,
  at timestamptz not null,
  earlier bigint not null,
  starts integer not null,
  keep_until timestamptz not null,
  constraint start_log_pk primary key (queue, concurrency_key, at, earlier)
) with (autovacuum_vacuum_scale_factor = 0.05);
comment on table ${schema}.start_log is 'Recent starts of queues and concurrency keys that have a rate limit, one row for each claim.';
comment on column ${schema}.start_log.concurrency_key is 'Empty for the queue itself.';
comment on column ${schema}.start_log.earlier is 'How many starts the log had counted for the queue or key before these.';
comment on column ${schema}.start_log.keep_until is 'When these starts no longer count for the rate of the node that made them.';
select ${schema}.copy_grants('start_log');

--changeset workhorse:2-start-log-kept-idx runInTransaction:false
drop index concurrently if exists ${schema}.start_log_kept_idx;
create index concurrently start_log_kept_idx on ${schema}.start_log (keep_until);

-- Names the advisory lock of a concurrency key, or of the queue if the key is null.
--changeset workhorse:2-limit-lock splitStatements:false
create function ${schema}.limit_lock(of_queue text, of_key text) returns bigint
language sql stable
as $$
select hashtextextended(concat_ws(' ', '${schema}', of_queue, of_key), 0)
$$;

--changeset workhorse:2-last-start splitStatements:false
create function ${schema}.last_start(of_queue text, of_key text) returns table (at timestamptz, total bigint)
language sql stable
as $$
select start_log.at, start_log.earlier + start_log.starts
from ${schema}.start_log
where start_log.queue = of_queue and start_log.concurrency_key = of_key
order by start_log.at desc, start_log.earlier desc
limit 1
$$;

-- Counts the starts within a span before a moment, and tells when the first of them leaves the span. Returns no row if
-- there are none, or if the span is null.
--changeset workhorse:2-recent-starts splitStatements:false
create function ${schema}.recent_starts(of_queue text, of_key text, span_ms bigint, moment timestamptz)
returns table (count bigint, fewer_at timestamptz)
language sql stable
as $$
select
  (select last.total from ${schema}.last_start(of_queue, of_key) as last) - first.earlier,
  first.at + span_ms * interval '1 millisecond'
from ${schema}.start_log as first
where span_ms is not null
  and first.queue = of_queue
  and first.concurrency_key = of_key
  and first.at > moment - span_ms * interval '1 millisecond'
order by first.at, first.earlier
limit 1
$$;

-- Logs one start for each of the given keys. The caller has locked them.
--changeset workhorse:2-log-starts splitStatements:false
create function ${schema}.log_starts(of_queue text, keys text[], span_ms bigint) returns void
language plpgsql volatile
set enable_seqscan = off
as $$
declare
  moment timestamptz := ${schema}.clock();
begin
  insert into ${schema}.start_log (queue, concurrency_key, at, earlier, starts, keep_until)
  select
    of_queue, started.key, greatest(moment, last.at), coalesce(last.total, 0), started.count,
    moment + span_ms * interval '1 millisecond'
  from (select key, count(*) from unnest(keys) as key where key is not null group by key) as started
  left join lateral ${schema}.last_start(of_queue, started.key) as last on true;
end
$$;

-- Logs the starts of a claim, given by their concurrency keys, for the rates that apply. Nodes of schema version 1 call
-- it too, so both versions share one rate during an upgrade.
--changeset workhorse:2-count-starts splitStatements:false
create or replace function ${schema}.count_starts(
  of_queue text, keys text[], starts integer, period_ms bigint, starts_per_key integer, period_per_key_ms bigint
)
returns void
language plpgsql volatile
set enable_seqscan = off
as $$
declare
  moment timestamptz := ${schema}.clock();
begin
  if starts is not null and cardinality(keys) > 0 then
    insert into ${schema}.start_log (queue, concurrency_key, at, earlier, starts, keep_until)
    select
      of_queue, '', greatest(moment, last.at), coalesce(last.total, 0), cardinality(keys),
      moment + period_ms * interval '1 millisecond'
    from (select) as always
    left join ${schema}.last_start(of_queue, '') as last on true;
  end if;
  if starts_per_key is not null and cardinality(keys) > 0 then
    perform ${schema}.log_starts(of_queue, keys, period_per_key_ms);
  end if;
end
$$;

-- Only nodes of schema version 1 call it. They count the log, and what no newer node has moved there from start_rate.
--changeset workhorse:2-free-starts splitStatements:false
create or replace function ${schema}.free_starts(of_queue text, of_key text, starts integer, period_ms bigint)
returns integer
language plpgsql volatile
as $$
declare
  moment timestamptz := ${schema}.clock();
begin
  return starts
    - coalesce((select recent.count from ${schema}.recent_starts(of_queue, of_key, period_ms, moment) as recent), 0)
    - coalesce((
      select ceil(starts * least(1, date_part('epoch', start_rate.full_at - moment) * 1000 / period_ms))
      from ${schema}.start_rate
      where start_rate.queue = of_queue and start_rate.concurrency_key = of_key and start_rate.full_at > moment
    ), 0);
end
$$;

-- Moves the starts since a time to this moment, for a queue and some of its keys, because their handlers began late.
-- Takes the locks that claims take, so the log stays in the order of its numbers.
--changeset workhorse:2-postpone-starts splitStatements:false
create function ${schema}.postpone_starts(of_queue text, keys text[], since timestamptz) returns void
language plpgsql volatile
set enable_seqscan = off
as $$
declare
  moment timestamptz := ${schema}.clock();
begin
  perform pg_advisory_xact_lock(${schema}.limit_lock(of_queue, null));
  perform pg_advisory_xact_lock(${schema}.limit_lock(of_queue, key)) from unnest(keys) as key;
  update ${schema}.start_log
  set at = moment,
      keep_until = start_log.keep_until + (moment - start_log.at)
  where start_log.queue = of_queue
    and start_log.concurrency_key = any (array_append(keys, ''))
    and start_log.at >= since
    and start_log.at < moment;
end
$$;

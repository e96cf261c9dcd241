SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE SCHEMA workhorse;
CREATE DOMAIN workhorse.run_state AS text
	CONSTRAINT run_state_ck CHECK ((VALUE = ANY (ARRAY['scheduled'::text, 'ready'::text, 'running'::text, 'waiting'::text])));
CREATE FUNCTION workhorse.cancelled_until(job_type text, at timestamp with time zone) RETURNS timestamp with time zone
    LANGUAGE sql STABLE
    AS $$select at + pg_catalog.make_interval(secs => cast(worker.cancelled_retention_ms ->> job_type as bigint) / 1000.0)
from workhorse.worker
where job_type = any (worker.types)
order by worker.started_at desc
limit 1$$;
CREATE FUNCTION workhorse.clock() RETURNS timestamp with time zone
    LANGUAGE sql
    AS $$select pg_catalog.clock_timestamp()$$;
CREATE FUNCTION workhorse.count_starts(of_queue text, keys text[], starts integer, period_ms bigint, starts_per_key integer, period_per_key_ms bigint) RETURNS void
    LANGUAGE plpgsql
    AS $$
begin
  insert into workhorse.start_rate as rate (queue, concurrency_key, full_at)
  select of_queue, started.key, workhorse.clock() + started.count * started.interval
  from (
    select '' as key, cardinality(keys) as count, period_ms * interval '1 millisecond' / starts as interval
    union all
    select key, count(*), period_per_key_ms * interval '1 millisecond' / starts_per_key
    from unnest(keys) as key
    where key is not null
    group by key
  ) as started
  where started.count > 0
    and started.interval is not null
  on conflict (queue, concurrency_key) do update
  set full_at = excluded.full_at + greatest(interval '0', rate.full_at - workhorse.clock());
end$$;
CREATE FUNCTION workhorse.free_seats(of_queue text, most integer, seats integer, starts integer, period_ms bigint) RETURNS integer
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    AS $$
declare
  free integer;
begin
  perform pg_advisory_xact_lock(hashtextextended(concat_ws(' ', 'workhorse', of_queue), 0));
  free := least(most, seats - (
    select count(*)
    from (
      select from workhorse.job_run where job_run.queue = of_queue and job_run.state = 'running' limit coalesce(seats, 0)
    ) as running
  ));
  if free > 0 and starts is not null then
    free := least(free, workhorse.free_starts(of_queue, '', starts, period_ms));
    return case when free > 0 then free end;
  end if;
  return free;
end$$;
CREATE FUNCTION workhorse.free_starts(of_queue text, of_key text, starts integer, period_ms bigint) RETURNS integer
    LANGUAGE plpgsql
    AS $$
begin
  return floor(starts * (1 - coalesce((
    select greatest(0, date_part('epoch', start_rate.full_at - workhorse.clock())) * 1000 / period_ms
    from workhorse.start_rate
    where start_rate.queue = of_queue and start_rate.concurrency_key = of_key
  ), 0)));
end$$;
CREATE FUNCTION workhorse.matches(payload jsonb, filter jsonb) RETURNS boolean
    LANGUAGE sql IMMUTABLE
    SET search_path TO 'pg_catalog'
    AS $$
select not exists (
  select
  from jsonb_each(filter) as wanted
  where wanted.value is distinct from payload #> array(
    select replace(replace(part, '~1', '/'), '~0', '~')
    from unnest(string_to_array(substr(wanted.key, 2), '/')) with ordinality as pointer (part, ord)
    order by ord
  )
)$$;
CREATE FUNCTION workhorse.schema_version() RETURNS integer
    LANGUAGE sql IMMUTABLE
    AS $$select 1$$;
CREATE FUNCTION workhorse.slot_end(at timestamp with time zone, slot_ms bigint) RETURNS timestamp with time zone
    LANGUAGE sql STABLE
    AS $$select pg_catalog.date_bin(pg_catalog.make_interval(secs => slot_ms / 1000.0), at, timestamptz 'epoch') + pg_catalog.make_interval(secs => slot_ms / 1000.0)$$;
CREATE FUNCTION workhorse.take_turns(of_queue text, known_types text[], most integer, most_passed integer, seats integer, starts integer, period_ms bigint, in_order boolean, first_key text, freed_keys text[], INOUT at_rank integer, INOUT at_round integer, INOUT at_key text, OUT places tid[], OUT early boolean, OUT busy boolean, OUT used_up boolean) RETURNS record
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    AS $$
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
          then pg_try_advisory_xact_lock(hashtextextended(concat_ws(' ', 'workhorse', of_queue, next.key), 0))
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
        pg_try_advisory_xact_lock(hashtextextended(concat_ws(' ', 'workhorse', of_queue, given.key), 0)) as locked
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
end$$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.answer (
    request text NOT NULL,
    id uuid NOT NULL
);
CREATE TABLE workhorse.activity (
    minute timestamp with time zone NOT NULL,
    queue text NOT NULL,
    kind text NOT NULL,
    count bigint NOT NULL
)
WITH (fillfactor='70');
COMMENT ON TABLE workhorse.activity IS 'Counts by minute, queue and kind, to which each node adds its own once a minute. Kept for two hours.';
COMMENT ON COLUMN workhorse.activity.kind IS 'request.<mode>.<outcome>, attempt.<end>, or waited.<milliseconds> for attempts that started within that time after they were due.';
CREATE TABLE workhorse.checkpoint (
    job_id uuid NOT NULL,
    name text NOT NULL,
    seq integer NOT NULL,
    value jsonb,
    child_id uuid,
    stored_at timestamp with time zone NOT NULL,
    CONSTRAINT checkpoint_value_ck CHECK (((value IS NULL) = (child_id IS NOT NULL)))
);
COMMENT ON TABLE workhorse.checkpoint IS 'Values that handlers computed once, and children that they started. Stored once per job and name.';
COMMENT ON COLUMN workhorse.checkpoint.child_id IS 'The child that was started, known also after it was purged; null for a value.';
CREATE TABLE workhorse.databasechangelog (
    id character varying(255) NOT NULL,
    author character varying(255) NOT NULL,
    filename character varying(255) NOT NULL,
    dateexecuted timestamp without time zone NOT NULL,
    orderexecuted integer NOT NULL,
    exectype character varying(10) NOT NULL,
    md5sum character varying(35),
    description character varying(255),
    comments character varying(255),
    tag character varying(255),
    liquibase character varying(20),
    contexts character varying(255),
    labels character varying(255),
    deployment_id character varying(10)
);
CREATE TABLE workhorse.databasechangeloglock (
    id integer NOT NULL,
    locked boolean NOT NULL,
    lockgranted timestamp without time zone,
    lockedby character varying(255)
);
CREATE TABLE workhorse.event (
    id uuid NOT NULL,
    name text NOT NULL,
    payload jsonb NOT NULL,
    emitted_at timestamp with time zone NOT NULL,
    key_hash bytea,
    key_preview text,
    key_length smallint,
    dispatched_to text,
    dispatched_at timestamp with time zone,
    trace_context jsonb,
    CONSTRAINT event_key_ck CHECK (((key_hash IS NULL) OR ((octet_length(key_hash) = 32) AND (key_preview IS NOT NULL) AND (key_length IS NOT NULL))))
);
COMMENT ON TABLE workhorse.event IS 'Emitted events: pending while dispatched_at is null, then kept for the sake of their keys.';
COMMENT ON COLUMN workhorse.event.key_hash IS 'Hash over space, event name and dedupe key; null without a key.';
COMMENT ON COLUMN workhorse.event.dispatched_to IS 'The last subscriber, by type, that was looked at; null before the first.';
COMMENT ON COLUMN workhorse.event.trace_context IS 'The trace it was emitted in, passed on to its jobs; null for none.';
CREATE TABLE workhorse.follow_up (
    id bigint NOT NULL,
    job_id uuid NOT NULL,
    kind text NOT NULL,
    CONSTRAINT follow_up_kind_ck CHECK ((kind = ANY (ARRAY['wake'::text, 'cancel-children'::text])))
)
WITH (autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0');
COMMENT ON TABLE workhorse.follow_up IS 'Jobs to look at: those that may have nothing left to wait for, and those whose children are to be cancelled.';
ALTER TABLE workhorse.follow_up ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME workhorse.follow_up_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE workhorse.job (
    id uuid NOT NULL,
    queue text NOT NULL,
    type text NOT NULL,
    payload jsonb NOT NULL,
    priority smallint NOT NULL,
    concurrency_key text,
    run_at timestamp with time zone,
    tags text[],
    options jsonb NOT NULL,
    created_at timestamp with time zone NOT NULL,
    key_hash bytea,
    key_mode text,
    key_scope text,
    key_preview text,
    key_length smallint,
    key_fingerprint bytea,
    key_window_ms bigint,
    key_expires_at timestamp with time zone,
    replacements integer DEFAULT 0 NOT NULL,
    replaced_at timestamp with time zone,
    redrive_of uuid,
    redrive_request bytea,
    newer_id uuid,
    trace_context jsonb,
    parent_id uuid,
    child_name text,
    cancel_with_parent boolean,
    depth smallint,
    event jsonb,
    occurrence jsonb
);
COMMENT ON TABLE workhorse.job IS 'Accepted jobs, each with the key it holds: a key is live while key_hash is set and key_expires_at, if any, lies ahead.';
COMMENT ON COLUMN workhorse.job.run_at IS 'The time the caller asked for; null for at once.';
COMMENT ON COLUMN workhorse.job.options IS 'How it is run: the options that have no column, defaults resolved, and the names of all that the caller gave.';
COMMENT ON COLUMN workhorse.job.key_hash IS 'Hash over space, scope and key, or task, queue and key; null once the key was released or taken over.';
COMMENT ON COLUMN workhorse.job.key_window_ms IS 'The ttl of an idempotency key, the window of a debounced or throttled one, or the length of a slot, in milliseconds.';
COMMENT ON COLUMN workhorse.job.replacements IS 'How often a debounced request or an invoke took the place of the one before.';
COMMENT ON COLUMN workhorse.job.redrive_of IS 'The dead letter this job runs again; null for a job that was enqueued.';
COMMENT ON COLUMN workhorse.job.redrive_request IS 'Hash over the id of the request that made it of a dead letter; null for any other job.';
COMMENT ON COLUMN workhorse.job.newer_id IS 'The newer job that its dedupe or debounce key has passed to; null for none.';
COMMENT ON COLUMN workhorse.job.trace_context IS 'The trace the request belongs to, such as its traceparent; null for none.';
COMMENT ON COLUMN workhorse.job.parent_id IS 'The job whose handler started this one as a child; null for a job that was enqueued.';
COMMENT ON COLUMN workhorse.job.depth IS 'How many ancestors a child has.';
COMMENT ON COLUMN workhorse.job.event IS 'The id, name and time of the event the job was made for; null for any other job.';
COMMENT ON COLUMN workhorse.job.occurrence IS 'The name of the recurring job it was made for and its planned time; null for any other job.';
CREATE TABLE workhorse.job_event (
    id bigint NOT NULL,
    job_id uuid NOT NULL,
    at timestamp with time zone NOT NULL,
    kind text NOT NULL,
    attempt smallint,
    details jsonb,
    CONSTRAINT job_event_kind_ck CHECK ((kind = ANY (ARRAY['attempt-failed'::text, 'lease-expired'::text, 'attempt-released'::text, 'cancel-requested'::text, 'cancelled'::text, 'key-released'::text, 'purged'::text, 'redriven'::text, 'run-now'::text, 'superseded'::text])))
);
COMMENT ON TABLE workhorse.job_event IS 'Errors of attempts, expired leases, releases and what people did, in order. The note that a job was purged outlives it.';
ALTER TABLE workhorse.job_event ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME workhorse.job_event_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE workhorse.job_outcome (
    job_id uuid NOT NULL,
    state text NOT NULL,
    attempt smallint NOT NULL,
    result jsonb,
    error jsonb,
    started_at timestamp with time zone,
    finished_at timestamp with time zone NOT NULL,
    keep_until timestamp with time zone,
    error_type text GENERATED ALWAYS AS ((error ->> 'type'::text)) STORED,
    CONSTRAINT job_outcome_state_ck CHECK ((state = ANY (ARRAY['succeeded'::text, 'failed'::text, 'cancelled'::text, 'superseded'::text])))
);
COMMENT ON TABLE workhorse.job_outcome IS 'Finished jobs. The failed ones are the dead letters; a superseded one has failed because a newer job took its place.';
COMMENT ON COLUMN workhorse.job_outcome.keep_until IS 'How long its handler keeps the job; null for the retention of its state.';
COMMENT ON COLUMN workhorse.job_outcome.error_type IS 'The class of the exception that a failed job ended with; null for none.';
CREATE TABLE workhorse.job_progress (
    job_id uuid NOT NULL,
    fence bigint NOT NULL,
    value jsonb NOT NULL,
    stored_at timestamp with time zone NOT NULL
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.job_progress IS 'The latest progress of jobs whose handlers tell it.';
CREATE TABLE workhorse.job_run (
    job_id uuid NOT NULL,
    queue text NOT NULL,
    type text NOT NULL,
    state workhorse.run_state NOT NULL,
    priority smallint NOT NULL,
    concurrency_key text,
    run_at timestamp with time zone NOT NULL,
    attempt smallint DEFAULT 0 NOT NULL,
    fence bigint DEFAULT 0 NOT NULL,
    worker uuid,
    started_at timestamp with time zone,
    lease_until timestamp with time zone,
    cancel_request jsonb,
    suspended boolean DEFAULT false NOT NULL,
    ahead boolean DEFAULT false NOT NULL,
    crashes smallint DEFAULT 0 NOT NULL,
    after_id uuid,
    next_id uuid,
    holds_key boolean DEFAULT false NOT NULL
)
WITH (fillfactor='80', autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0', autovacuum_analyze_scale_factor='0.05');
COMMENT ON TABLE workhorse.job_run IS 'Live jobs: scheduled, ready, running or waiting. A job has either a row here or one in job_outcome.';
COMMENT ON COLUMN workhorse.job_run.attempt IS 'How many attempts have started.';
COMMENT ON COLUMN workhorse.job_run.fence IS 'Raised by every claim and recovery; a write that carries an older one is refused.';
COMMENT ON COLUMN workhorse.job_run.lease_until IS 'Not indexed, so that heartbeats rewrite no index.';
COMMENT ON COLUMN workhorse.job_run.cancel_request IS 'Who asked for a running job to be cancelled, and why; null for nobody.';
COMMENT ON COLUMN workhorse.job_run.suspended IS 'Whether the last attempt was suspended, so that the next claim goes on with it.';
COMMENT ON COLUMN workhorse.job_run.ahead IS 'Whether the job was claimed ahead of a free slot and is not known to have begun.';
COMMENT ON COLUMN workhorse.job_run.crashes IS 'How many nodes have died while they had the job, since it was last suspended.';
COMMENT ON COLUMN workhorse.job_run.after_id IS 'The started job of the same key that must end first; null for none. Such a job is waiting, however long it is due.';
COMMENT ON COLUMN workhorse.job_run.next_id IS 'The job that waits for this one to end; null for none. A job that has one is not retried.';
COMMENT ON COLUMN workhorse.job_run.holds_key IS 'Whether the job was started in an ordered queue, so that no other job of its key starts before it ends.';
CREATE TABLE workhorse.job_statistics (
    id smallint NOT NULL,
    taken_at timestamp with time zone NOT NULL,
    content jsonb NOT NULL,
    CONSTRAINT job_statistics_one_ck CHECK ((id = 1))
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.job_statistics IS 'The latest counts for the meters, one row.';
CREATE TABLE workhorse.job_wait (
    job_id uuid NOT NULL,
    name text NOT NULL,
    kind text NOT NULL,
    seq integer NOT NULL,
    fence bigint NOT NULL,
    since timestamp with time zone NOT NULL,
    until timestamp with time zone,
    child_id uuid,
    event text,
    filter jsonb,
    emitted_from timestamp with time zone,
    ended_at timestamp with time zone,
    event_id uuid,
    value jsonb,
    CONSTRAINT job_wait_child_ck CHECK (((kind = 'child'::text) = (child_id IS NOT NULL))),
    CONSTRAINT job_wait_event_ck CHECK (((kind = 'event'::text) = ((event IS NOT NULL) AND (filter IS NOT NULL) AND (emitted_from IS NOT NULL)))),
    CONSTRAINT job_wait_kind_ck CHECK ((kind = ANY (ARRAY['sleep'::text, 'child'::text, 'event'::text]))),
    CONSTRAINT job_wait_match_ck CHECK (((event_id IS NULL) OR ((kind = 'event'::text) AND (ended_at IS NOT NULL))))
);
COMMENT ON TABLE workhorse.job_wait IS 'What suspended jobs wait for, and have waited for.';
COMMENT ON COLUMN workhorse.job_wait.fence IS 'That of the attempt that was suspended. The waits in force are those with the fence of the run.';
COMMENT ON COLUMN workhorse.job_wait.until IS 'When the wait is over at the latest; null for no limit.';
COMMENT ON COLUMN workhorse.job_wait.emitted_from IS 'Events emitted before do not count; the time the job was accepted.';
COMMENT ON COLUMN workhorse.job_wait.ended_at IS 'When an event matched or time ran out, whichever was first; not kept for sleeps and for children that ended.';
COMMENT ON COLUMN workhorse.job_wait.event_id IS 'The event that matched; null if time ran out.';
CREATE TABLE workhorse.key_secret (
    id smallint DEFAULT 1 NOT NULL,
    generated bytea DEFAULT sha256(((uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid())) || uuid_send(gen_random_uuid()))) NOT NULL,
    check_value bytea,
    CONSTRAINT key_secret_one_ck CHECK ((id = 1))
);
COMMENT ON TABLE workhorse.key_secret IS 'The secret that keys are hashed with, one row.';
COMMENT ON COLUMN workhorse.key_secret.generated IS 'The secret of applications that bring none of their own.';
COMMENT ON COLUMN workhorse.key_secret.check_value IS 'Shows nodes with another secret that they have another; null until the first node starts.';
CREATE TABLE workhorse.queue_control (
    queue text NOT NULL,
    paused_at timestamp with time zone NOT NULL,
    paused_by text NOT NULL,
    reason text NOT NULL
);
COMMENT ON TABLE workhorse.queue_control IS 'Paused queues: none of their jobs is claimed until they are resumed.';
CREATE TABLE workhorse.recurring_job (
    name text NOT NULL,
    type text NOT NULL,
    queue text NOT NULL,
    payload jsonb NOT NULL,
    priority smallint NOT NULL,
    concurrency_key text,
    tags text[],
    options jsonb NOT NULL,
    cron text,
    every_s integer,
    zone text NOT NULL,
    overlap boolean NOT NULL,
    catch_up boolean NOT NULL,
    declared_by uuid,
    declared_until timestamp with time zone,
    next_at timestamp with time zone,
    run_now jsonb,
    last_at timestamp with time zone,
    last_job_id uuid,
    skipped bigint DEFAULT 0 NOT NULL,
    skipped_at timestamp with time zone,
    unsuccessful_since timestamp with time zone,
    paused jsonb,
    CONSTRAINT recurring_job_declared_ck CHECK (((declared_by IS NULL) = (declared_until IS NULL))),
    CONSTRAINT recurring_job_times_ck CHECK (((cron IS NULL) <> (every_s IS NULL)))
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.recurring_job IS 'Recurring jobs, declared by the code or made at run time.';
COMMENT ON COLUMN workhorse.recurring_job.declared_by IS 'The node whose declaration counts; null for one that was made at run time.';
COMMENT ON COLUMN workhorse.recurring_job.declared_until IS 'When the declaration of another node may take its place, unless that node renews it.';
COMMENT ON COLUMN workhorse.recurring_job.next_at IS 'The next planned time; null while it is paused.';
COMMENT ON COLUMN workhorse.recurring_job.run_now IS 'Who wants it to run at once, and why; null for nobody.';
COMMENT ON COLUMN workhorse.recurring_job.last_at IS 'The planned time of the last job; what is planned after it and before the next one was skipped or missed.';
COMMENT ON COLUMN workhorse.recurring_job.unsuccessful_since IS 'The planned time of the first occurrence since the last success; null if the last one succeeded.';
COMMENT ON COLUMN workhorse.recurring_job.paused IS 'Who paused it, when and why; null if it is not paused.';
CREATE TABLE workhorse.start_rate (
    queue text NOT NULL,
    concurrency_key text NOT NULL,
    full_at timestamp with time zone NOT NULL
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.start_rate IS 'Queues and concurrency keys whose starts within a time are limited. One without a row has not used up anything.';
COMMENT ON COLUMN workhorse.start_rate.concurrency_key IS 'Empty for the queue itself.';
COMMENT ON COLUMN workhorse.start_rate.full_at IS 'When as many jobs may start at once as within a whole period.';
CREATE TABLE workhorse.subscription (
    event text NOT NULL,
    type text NOT NULL,
    queue text NOT NULL,
    filter jsonb,
    payload_fields text[],
    options jsonb NOT NULL,
    declared_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    ended_by text,
    end_reason text,
    CONSTRAINT subscription_end_ck CHECK ((((ended_at IS NULL) = (ended_by IS NULL)) AND ((ended_at IS NULL) = (end_reason IS NULL)))),
    CONSTRAINT subscription_filter_ck CHECK ((jsonb_typeof(filter) = 'object'::text))
);
COMMENT ON TABLE workhorse.subscription IS 'Job types that subscribe to events: each event becomes one job of each.';
COMMENT ON COLUMN workhorse.subscription.filter IS 'JSON pointers and the values the payload must have there; null for every event.';
COMMENT ON COLUMN workhorse.subscription.payload_fields IS 'The members of the payload that are passed on; null for the whole payload.';
COMMENT ON COLUMN workhorse.subscription.declared_at IS 'When it was first declared as it is now.';
CREATE TABLE workhorse.worker (
    id uuid NOT NULL,
    name text NOT NULL,
    queues text[] NOT NULL,
    types text[] NOT NULL,
    max_attempts jsonb NOT NULL,
    cancelled_retention_ms jsonb NOT NULL,
    slots integer NOT NULL,
    started_at timestamp with time zone NOT NULL,
    alive_until timestamp with time zone NOT NULL
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.worker IS 'Nodes that run jobs. A node whose alive_until has passed is gone.';
COMMENT ON COLUMN workhorse.worker.max_attempts IS 'How many attempts its handlers give their jobs, by type; types that leave it to the default are absent.';
COMMENT ON COLUMN workhorse.worker.cancelled_retention_ms IS 'How long its handlers keep cancelled jobs, by type; types that leave it to the default are absent.';
ALTER TABLE ONLY public.answer
    ADD CONSTRAINT answer_pkey PRIMARY KEY (request);
ALTER TABLE ONLY workhorse.activity
    ADD CONSTRAINT activity_pk PRIMARY KEY (minute, queue, kind);
ALTER TABLE ONLY workhorse.checkpoint
    ADD CONSTRAINT checkpoint_pk PRIMARY KEY (job_id, name);
ALTER TABLE ONLY workhorse.databasechangeloglock
    ADD CONSTRAINT databasechangeloglock_pkey PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.event
    ADD CONSTRAINT event_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.follow_up
    ADD CONSTRAINT follow_up_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.job_event
    ADD CONSTRAINT job_event_pk PRIMARY KEY (job_id, id);
ALTER TABLE ONLY workhorse.job_outcome
    ADD CONSTRAINT job_outcome_pk PRIMARY KEY (job_id);
ALTER TABLE ONLY workhorse.job
    ADD CONSTRAINT job_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.job_progress
    ADD CONSTRAINT job_progress_pk PRIMARY KEY (job_id);
ALTER TABLE ONLY workhorse.job_run
    ADD CONSTRAINT job_run_pk PRIMARY KEY (job_id);
ALTER TABLE ONLY workhorse.job_statistics
    ADD CONSTRAINT job_statistics_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.job_wait
    ADD CONSTRAINT job_wait_pk PRIMARY KEY (job_id, name);
ALTER TABLE ONLY workhorse.key_secret
    ADD CONSTRAINT key_secret_pk PRIMARY KEY (id);
ALTER TABLE ONLY workhorse.queue_control
    ADD CONSTRAINT queue_control_pk PRIMARY KEY (queue);
ALTER TABLE ONLY workhorse.recurring_job
    ADD CONSTRAINT recurring_job_pk PRIMARY KEY (name);
ALTER TABLE ONLY workhorse.start_rate
    ADD CONSTRAINT start_rate_pk PRIMARY KEY (queue, concurrency_key);
ALTER TABLE ONLY workhorse.subscription
    ADD CONSTRAINT subscription_pk PRIMARY KEY (event, type);
ALTER TABLE ONLY workhorse.worker
    ADD CONSTRAINT worker_pk PRIMARY KEY (id);
CREATE INDEX event_dispatched_idx ON workhorse.event USING btree (dispatched_at) WHERE (dispatched_at IS NOT NULL);
CREATE UNIQUE INDEX event_key_hash_uq ON workhorse.event USING btree (key_hash) WHERE (key_hash IS NOT NULL);
CREATE INDEX event_name_idx ON workhorse.event USING btree (name, emitted_at);
CREATE INDEX event_pending_idx ON workhorse.event USING btree (emitted_at) WHERE (dispatched_at IS NULL);
CREATE UNIQUE INDEX job_child_uq ON workhorse.job USING btree (parent_id, child_name) WHERE (parent_id IS NOT NULL);
CREATE INDEX job_event_purged_idx ON workhorse.job_event USING btree (at) WHERE (kind = 'purged'::text);
CREATE INDEX job_key_expires_idx ON workhorse.job USING btree (key_expires_at) WHERE (key_hash IS NOT NULL);
CREATE UNIQUE INDEX job_key_hash_uq ON workhorse.job USING btree (key_hash) WHERE (key_hash IS NOT NULL);
CREATE INDEX job_outcome_failed_idx ON workhorse.job_outcome USING btree (finished_at, job_id) WHERE (state = 'failed'::text);
CREATE INDEX job_outcome_finished_idx ON workhorse.job_outcome USING btree (state, finished_at) WHERE (keep_until IS NULL);
CREATE INDEX job_outcome_kept_idx ON workhorse.job_outcome USING btree (state, keep_until) WHERE (keep_until IS NOT NULL);
CREATE UNIQUE INDEX job_redrive_request_uq ON workhorse.job USING btree (redrive_request) WHERE (redrive_request IS NOT NULL);
CREATE UNIQUE INDEX job_run_after_uq ON workhorse.job_run USING btree (after_id) WHERE (after_id IS NOT NULL);
CREATE INDEX job_run_holder_idx ON workhorse.job_run USING btree (queue, concurrency_key) WHERE holds_key;
CREATE INDEX job_run_ready_idx ON workhorse.job_run USING btree (queue, ((concurrency_key IS NULL)), ((- priority)), run_at, job_id) WHERE ((state)::text = 'ready'::text);
CREATE INDEX job_run_running_idx ON workhorse.job_run USING btree (queue, concurrency_key) WHERE ((state)::text = 'running'::text);
CREATE INDEX job_run_scheduled_idx ON workhorse.job_run USING btree (run_at) WHERE (((state)::text = ANY (ARRAY['scheduled'::text, 'waiting'::text])) AND (after_id IS NULL));
CREATE INDEX job_run_turn_idx ON workhorse.job_run USING btree (queue, ((- priority)), (
CASE state
    WHEN 'ready'::text THEN concurrency_key
    ELSE NULL::text
END), run_at, job_id) WHERE (
CASE state
    WHEN 'ready'::text THEN concurrency_key
    ELSE NULL::text
END IS NOT NULL);
CREATE INDEX job_tags_idx ON workhorse.job USING gin (tags) WHERE (tags IS NOT NULL);
CREATE INDEX job_wait_event_idx ON workhorse.job_wait USING btree (event) WHERE ((kind = 'event'::text) AND (ended_at IS NULL));
CREATE INDEX recurring_job_next_idx ON workhorse.recurring_job USING btree (next_at) WHERE (next_at IS NOT NULL);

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
CREATE FUNCTION workhorse.clock() RETURNS timestamp with time zone
    LANGUAGE sql
    AS $$select clock_timestamp()$$;
CREATE FUNCTION workhorse.matches(payload jsonb, filter jsonb) RETURNS boolean
    LANGUAGE sql IMMUTABLE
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
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.answer (
    request text NOT NULL,
    id uuid NOT NULL
);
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
    max_attempts smallint NOT NULL,
    retry_policy text NOT NULL,
    deadline timestamp with time zone,
    timeout_ms bigint,
    explicit_options text[],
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
    trace_context jsonb,
    parent_id uuid,
    child_name text,
    cancel_with_parent boolean,
    depth smallint,
    event jsonb
);
COMMENT ON TABLE workhorse.job IS 'Accepted jobs, each with the key it holds: a key is live while key_hash is set and key_expires_at, if any, lies ahead.';
COMMENT ON COLUMN workhorse.job.run_at IS 'The time the caller asked for; null for at once.';
COMMENT ON COLUMN workhorse.job.explicit_options IS 'The options the caller gave; the others were resolved from defaults.';
COMMENT ON COLUMN workhorse.job.key_hash IS 'Hash over space, scope and key, or task, queue and key; null once the key was released or taken over.';
COMMENT ON COLUMN workhorse.job.key_window_ms IS 'The ttl of an idempotency key, the window of a debounced or throttled one, or the length of a slot, in milliseconds.';
COMMENT ON COLUMN workhorse.job.replacements IS 'How often a debounced request or an invoke took the place of the one before.';
COMMENT ON COLUMN workhorse.job.redrive_of IS 'The dead letter this job runs again; null for a job that was enqueued.';
COMMENT ON COLUMN workhorse.job.trace_context IS 'The trace the request belongs to, such as its traceparent; null for none.';
COMMENT ON COLUMN workhorse.job.parent_id IS 'The job whose handler started this one as a child; null for a job that was enqueued.';
COMMENT ON COLUMN workhorse.job.depth IS 'How many ancestors a child has.';
COMMENT ON COLUMN workhorse.job.event IS 'The id, name and time of the event the job was made for; null for any other job.';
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
    CONSTRAINT job_outcome_state_ck CHECK ((state = ANY (ARRAY['succeeded'::text, 'failed'::text, 'cancelled'::text])))
);
COMMENT ON TABLE workhorse.job_outcome IS 'Finished jobs. The failed ones are the dead letters.';
COMMENT ON COLUMN workhorse.job_outcome.keep_until IS 'How long its handler keeps the job; null for the retention of its state.';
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
    state text NOT NULL,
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
    CONSTRAINT job_run_lease_ck CHECK (((state = 'running'::text) = ((worker IS NOT NULL) AND (started_at IS NOT NULL) AND (lease_until IS NOT NULL)))),
    CONSTRAINT job_run_state_ck CHECK ((state = ANY (ARRAY['scheduled'::text, 'ready'::text, 'running'::text, 'waiting'::text])))
)
WITH (fillfactor='80', autovacuum_vacuum_scale_factor='0.01', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0', autovacuum_analyze_scale_factor='0.05');
COMMENT ON TABLE workhorse.job_run IS 'Live jobs: scheduled, ready, running or waiting. A job has either a row here or one in job_outcome.';
COMMENT ON COLUMN workhorse.job_run.attempt IS 'How many attempts have started.';
COMMENT ON COLUMN workhorse.job_run.fence IS 'Raised by every claim and recovery; a write that carries an older one is refused.';
COMMENT ON COLUMN workhorse.job_run.lease_until IS 'Not indexed, so that heartbeats rewrite no index.';
COMMENT ON COLUMN workhorse.job_run.cancel_request IS 'Who asked for a running job to be cancelled, and why; null for nobody.';
COMMENT ON COLUMN workhorse.job_run.suspended IS 'Whether the last attempt was suspended, so that the next claim goes on with it.';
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
CREATE TABLE workhorse.queue_control (
    queue text NOT NULL,
    paused_at timestamp with time zone NOT NULL,
    paused_by text NOT NULL,
    reason text NOT NULL
);
COMMENT ON TABLE workhorse.queue_control IS 'Paused queues: none of their jobs is claimed until they are resumed.';
CREATE TABLE workhorse.queue_rate (
    queue text NOT NULL,
    tokens double precision NOT NULL,
    refilled_at timestamp with time zone NOT NULL
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.queue_rate IS 'How many jobs of a rate-limited queue may start, as of a time.';
CREATE TABLE workhorse.subscription (
    event text NOT NULL,
    type text NOT NULL,
    queue text NOT NULL,
    filter jsonb,
    payload_fields text[],
    max_attempts smallint NOT NULL,
    retry_policy text NOT NULL,
    declared_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    ended_by text,
    end_reason text,
    CONSTRAINT subscription_end_ck CHECK ((((ended_at IS NULL) = (ended_by IS NULL)) AND ((ended_at IS NULL) = (end_reason IS NULL)))),
    CONSTRAINT subscription_filter_ck CHECK ((jsonb_typeof(filter) = 'object'::text)),
    CONSTRAINT subscription_max_attempts_ck CHECK (((max_attempts >= 1) AND (max_attempts <= 100)))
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
    slots integer NOT NULL,
    started_at timestamp with time zone NOT NULL,
    alive_until timestamp with time zone NOT NULL
)
WITH (fillfactor='50');
COMMENT ON TABLE workhorse.worker IS 'Nodes that run jobs. A node whose alive_until has passed is gone.';
ALTER TABLE ONLY public.answer
    ADD CONSTRAINT answer_pkey PRIMARY KEY (request);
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
ALTER TABLE ONLY workhorse.queue_control
    ADD CONSTRAINT queue_control_pk PRIMARY KEY (queue);
ALTER TABLE ONLY workhorse.queue_rate
    ADD CONSTRAINT queue_rate_pk PRIMARY KEY (queue);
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
CREATE INDEX job_run_group_idx ON workhorse.job_run USING btree (queue, concurrency_key) WHERE ((state = 'running'::text) AND (concurrency_key IS NOT NULL));
CREATE INDEX job_run_ready_idx ON workhorse.job_run USING btree (queue, ((- priority)), run_at, job_id) WHERE (state = 'ready'::text);
CREATE INDEX job_run_running_idx ON workhorse.job_run USING btree (worker) WHERE (state = 'running'::text);
CREATE INDEX job_run_scheduled_idx ON workhorse.job_run USING btree (run_at) WHERE (state = ANY (ARRAY['scheduled'::text, 'waiting'::text]));
CREATE INDEX job_wait_event_idx ON workhorse.job_wait USING btree (event) WHERE ((kind = 'event'::text) AND (ended_at IS NULL));

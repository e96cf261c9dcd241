-- Records every change of a job, in the transaction that makes it. Nothing reads these tables during a race, so they
-- add no lock waits and no serialization failures.
create table public.change (
  id bigint generated always as identity,
  job_id uuid not null,
  kind text not null,
  detail text,
  at timestamptz not null default clock_timestamp(),
  transaction_start timestamptz not null default transaction_timestamp(),
  transaction text not null default pg_current_xact_id(),
  session text not null default current_setting('application_name')
);

-- When a pause of its type or key has parked a job, which stays ready.
create table public.parking (job_id uuid not null, at timestamptz not null default clock_timestamp());

-- Where a job stands when it arrives, is claimed, or changes its queue or priority. old_state is its state before.
create table public.placement (
  id bigint generated always as identity,
  job_id uuid not null,
  queue text not null,
  concurrency_key text,
  priority integer not null,
  old_state text,
  claimed_at timestamptz,
  at timestamptz not null default clock_timestamp(),
  transaction_start timestamptz not null default transaction_timestamp(),
  session text not null default current_setting('application_name')
);

-- The effects of transactional handlers.
create table public.effect (job_id uuid not null);

create function public.note_job() returns trigger language plpgsql as $$
begin
  if tg_op = 'DELETE' then
    insert into public.change (job_id, kind) values (old.id, 'purged');
  elsif new.options -> 'erased' is not null and old.options -> 'erased' is null then
    insert into public.change (job_id, kind) values (new.id, 'erased');
  elsif tg_op = 'UPDATE' then
    insert into public.change (job_id, kind, detail) values (new.id, 'replaced', new.payload ->> 'number');
  elsif new.redrive_of is not null then
    insert into public.change (job_id, kind, detail) values (new.id, 'redrive', new.redrive_of);
  elsif new.options ->> 'failureOf' is not null then
    insert into public.change (job_id, kind, detail) values (new.id, 'failure_job', new.options ->> 'failureOf');
  end if;
  return null;
end
$$;

create function public.note_run() returns trigger language plpgsql as $$
begin
  if new.state is distinct from old.state then
    insert into public.change (job_id, kind, detail)
    values (new.job_id, new.state, case when new.state = 'running' and new.ahead then 'ahead' end);
  end if;
  if new.run_at <> old.run_at and new.state = old.state then
    insert into public.change (job_id, kind) values (new.job_id, 'moved');
  end if;
  if -new.priority > workhorse.last_claimed_rank() then
    insert into public.parking (job_id) values (new.job_id);
  end if;
  if new.cancel_request is not null and old.cancel_request is null then
    insert into public.change (job_id, kind) values (new.job_id, 'asked_to_stop');
  end if;
  return null;
end
$$;

create function public.note_placement() returns trigger language plpgsql as $$
declare
  claimed constant boolean := new.state = 'running' and old.state is distinct from 'running';
begin
  if claimed or (new.queue, new.priority) is distinct from (old.queue, old.priority) then
    insert into public.placement (job_id, queue, concurrency_key, priority, old_state, claimed_at)
    values (
      new.job_id, new.queue, new.concurrency_key, new.priority, old.state, case when claimed then new.started_at end
    );
  end if;
  return null;
end
$$;

create function public.note_outcome() returns trigger language plpgsql as $$
begin
  if tg_op = 'DELETE' then
    insert into public.change (job_id, kind) values (old.job_id, 'retried');
  elsif tg_op = 'INSERT' then
    insert into public.change (job_id, kind, detail) values (new.job_id, new.state, new.error_type);
  elsif new.dismissed and not old.dismissed then
    insert into public.change (job_id, kind) values (new.job_id, 'dismissed');
  end if;
  return null;
end
$$;

create trigger note after insert or delete or update of payload on workhorse.job
for each row execute function public.note_job();

create trigger note after insert or update on workhorse.job_run
for each row execute function public.note_run();

create trigger note_placement after insert or update on workhorse.job_run
for each row when (new.queue like 'plans%') execute function public.note_placement();

create trigger note after insert or update or delete on workhorse.job_outcome
for each row execute function public.note_outcome();

-- Makes the slices of the link checker small, so that a few jobs cross their boundaries. The notices keep their budget,
-- which must exceed the number of waiters that one call checks.
do $$
begin
  execute regexp_replace(
    pg_get_functiondef('workhorse.check_waiters(timestamptz, integer, integer)'::regprocedure),
    'return query',
    'max_links := least(max_links, 5); return query'
  );
end
$$;

-- Gives effects a value that only the database refuses.
alter table workhorse.checkpoint add check (value <> '"refused"');

-- Adapts a test's schema to running jobs by hand on the test's thread, with a clock that moves only when the test moves
-- it.
create table ${schema}.test_clock (now timestamptz not null);
insert into ${schema}.test_clock values (clock_timestamp());

create or replace function ${schema}.clock() returns timestamptz
language sql volatile
as 'select now from ${schema}.test_clock';

-- A job receives only events that were emitted after it was accepted. With a frozen clock all times would be equal, so
-- each new event and job gets a timestamp at least a microsecond after the latest event.
create index test_event_idx on ${schema}.event (emitted_at);

create function ${schema}.test_stamp() returns timestamptz
language sql volatile
as $$
select greatest(${schema}.clock(), (select max(emitted_at) from ${schema}.event) + interval '1 microsecond')
$$;

create function ${schema}.test_stamp_event() returns trigger
language plpgsql
as $$
begin
  new.emitted_at = ${schema}.test_stamp();
  return new;
end
$$;

create trigger test_stamp before insert on ${schema}.event
for each row execute function ${schema}.test_stamp_event();

-- A job's test_stamp is copied to created_at only when the job starts. Until then, created_at must stay exact, because
-- due times are computed from it.
alter table ${schema}.job add column test_stamp timestamptz;
alter table ${schema}.job alter column test_stamp set default ${schema}.test_stamp();

-- Logs job starts, so that a test can tell when a rate limit would have delayed a job.
create table ${schema}.test_start (
  job_id uuid not null, fence bigint not null, queue text not null, key text, at timestamptz not null
);

create function ${schema}.test_start_job() returns trigger
language plpgsql
as $$
begin
  update ${schema}.job set created_at = test_stamp where id = new.job_id and created_at < test_stamp;
  insert into ${schema}.test_start values (new.job_id, new.fence, new.queue, new.concurrency_key, new.started_at);
  return null;
end
$$;

create trigger test_start after update on ${schema}.job_run
for each row when (new.state = 'running' and old.state <> 'running') execute function ${schema}.test_start_job();

-- Disables terminating sessions. In these tests every handler returns before its result is stored, so the only session
-- left to terminate would be the test's own.
create or replace function ${schema}.end_transactions(marks bigint[]) returns setof boolean
language sql
as 'select true where false';

--liquibase formatted sql

--changeset workhorse:2-error-names splitStatements:false
create function ${schema}.simple_name(class_name text) returns text
language sql immutable
as $$
  select pg_catalog.split_part(pg_catalog.split_part(class_name, '.', -1), '$', -1)
$$;

-- Returns the simple class name of an error's root cause, or null. Nodes of schema version 1 name it only in the stack.
create function ${schema}.error_cause(error jsonb) returns text
language sql immutable
as $$
  select ${schema}.simple_name(coalesce(
    error ->> 'cause',
    case when pg_catalog.strpos(error ->> 'stack', pg_catalog.chr(10) || 'Caused by: ') > 0 then
      pg_catalog.split_part(pg_catalog.split_part(error ->> 'stack', pg_catalog.chr(10) || 'Caused by: ', -1), ':', 1)
    end
  ))
$$;

-- Returns the name that selects exactly the errors of one class and cause.
create function ${schema}.error_name(class_name text, cause text) returns text
language sql immutable
as $$
  select class_name || coalesce(' caused by ' || cause, ' without a cause')
$$;

-- Returns whether an error goes by a name: its class, its root cause, or both. The full name of a class never matches a
-- cause, so that filters written for earlier releases select the same jobs.
create function ${schema}.error_matches(error jsonb, name text) returns boolean
language plpgsql immutable
as $$
declare
  class_name text := error ->> 'type';
  short_name text := ${schema}.simple_name(class_name);
  cause text;
begin
  if name in (class_name, short_name) then
    return true;
  end if;
  cause := ${schema}.error_cause(error);
  return coalesce(name in (cause, ${schema}.error_name(class_name, cause), ${schema}.error_name(short_name, cause)), false);
end
$$;

-- Rules out errors by their class alone, which costs far less than reading them. Any class may match a simple name.
--changeset workhorse:2-error-may-match splitStatements:false
create function ${schema}.error_may_match(class_name text, name text) returns boolean
language sql immutable
as $$
  select name is null or name !~ '[.-]' or pg_catalog.starts_with(name || ' ', class_name || ' ')
$$;

-- A job enters this index only after an attempt has failed.
--changeset workhorse:2-job-run-retrying-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_run_retrying_idx;
create index concurrently job_run_retrying_idx on ${schema}.job_run (run_at)
  where attempt > case when state = 'running' then 1 else 0 end and not suspended;

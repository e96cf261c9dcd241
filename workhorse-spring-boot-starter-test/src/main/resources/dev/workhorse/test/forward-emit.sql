-- The application's SQL calls emit in the schema of production. Passes such calls on to this test's schema, if a
-- handler subscribes to events. The function of a real job store stays.
do $$
declare
  present text := (select prosrc from pg_proc where oid = to_regprocedure('${production}.emit(text, jsonb, boolean)'));
begin
  if not exists (select from ${schema}.subscription) or present like '% ${schema}.emit(%' then
    return;
  end if;
  if present is null or present like 'begin return workhorse\_test\_%' then
    -- Other test processes may share the database.
    perform pg_advisory_xact_lock(hashtextextended('workhorse test emit', 0));
    if to_regnamespace('${production}') is null then
      create schema if not exists ${production};
      comment on schema ${production} is 'Created by a test of Workhorse';
    end if;
    create or replace function ${production}.emit(event text, payload jsonb, require_subscriber boolean default true)
    returns uuid language plpgsql
    as 'begin return ${schema}.emit(event, payload, require_subscriber); end';
  end if;
exception when insufficient_privilege then
  -- The schema is somebody else's, which must not fail tests that emit nothing from SQL.
  null;
end
$$

-- Version 0 cannot be upgraded while it is in use. The files of this directory run in one transaction.
set local statement_timeout = 0;

-- A killed node leaves its row behind, so only a new heartbeat proves that a node runs. By default, one comes every 10 s.
do $$
declare
  heartbeats constant timestamptz[] := array(select alive_until from ${schema}.worker);
  watch_until constant timestamptz := clock_timestamp() + interval '15 seconds';
begin
  while clock_timestamp() < watch_until and exists (select from ${schema}.worker where alive_until > ${schema}.clock()) loop
    perform pg_sleep(0.1);
    if exists (select from ${schema}.worker where alive_until <> all (heartbeats)) then
      raise object_in_use using message = 'Nodes of the old release still use the schema; stop all of them first';
    end if;
  end loop;
end
$$;

lock table
  ${schema}.job, ${schema}.job_run, ${schema}.job_outcome, ${schema}.event, ${schema}.subscription, ${schema}.worker
in access exclusive mode;

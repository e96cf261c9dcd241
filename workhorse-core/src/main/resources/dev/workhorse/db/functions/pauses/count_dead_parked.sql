-- Counts the dead index entries that parked jobs have left at the head of the given queues, and that an old snapshot
-- keeps. No attempt ends when a job is parked, so count_dead_attempts misses them; its header explains the two scans.
-- Returns 0 if there are fewer than at_least.
-- Locks nothing. Indexes: part_pause_pk, job_run_ready_idx.
-- This is a stored function because it reads the server's counter of index entries read before and after each scan.
create function workhorse.count_dead_parked(of_queues text[], at_least integer) returns bigint
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
declare
  ready_index oid := to_regclass(format('%I.job_run_ready_idx', '${schema}'));
  read_before bigint;
  live bigint;
  dead bigint;
begin
  for scan in 1..2 loop
    read_before := pg_stat_get_xact_tuples_returned(ready_index);
    select count(*) into live
    from unnest(of_queues) as given (queue)
    cross join lateral (select queue from workhorse.part_pause where part_pause.queue = given.queue limit 1) as paused
    cross join workhorse.unparked_jobs(paused.queue, 10);
    dead := coalesce(pg_stat_get_xact_tuples_returned(ready_index) - read_before - live, 0);
    if dead < at_least then
      return 0;
    end if;
  end loop;
  return dead;
end
$$;

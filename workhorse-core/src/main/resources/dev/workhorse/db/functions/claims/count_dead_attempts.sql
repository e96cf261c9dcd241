-- Detects that a long transaction keeps vacuum from cleaning job_run, which slows down claims. Counts the dead tuples
-- that an old snapshot can still see in the index of running jobs. Job attempts leave these tuples behind, hence the
-- function's name. Returns 0 if there are fewer than at_least.
-- The function scans the index twice. The first scan makes PostgreSQL flag the dead entries that no snapshot needs, and
-- later scans skip flagged entries. So the second scan reads only the dead entries that an old snapshot keeps.
-- Locks nothing. Index: job_run_running_idx.
-- This is a stored function because it reads the server's counter of index entries read before and after each scan, and
-- because it must turn off bitmap scans, which flag no entries.
create function workhorse.count_dead_attempts(at_least integer) returns bigint
language plpgsql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
declare
  running_index oid := to_regclass(format('%I.job_run_running_idx', '${schema}'));
  read_before bigint;
  live bigint;
  dead bigint;
begin
  for scan in 1..2 loop
    read_before := pg_stat_get_xact_tuples_returned(running_index);
    select count(job_run.lease_until) into live from workhorse.job_run where job_run.state = 'running';
    dead := coalesce(pg_stat_get_xact_tuples_returned(running_index) - read_before - live, 0);
    if dead < at_least then
      return 0;
    end if;
  end loop;
  return dead;
end
$$;

-- Counts the ended attempts whose index entries an old snapshot keeps, or returns 0 if there are fewer than at_least.
-- A scan marks the entries that no snapshot needs, and later scans skip those. So only a second scan tells.
-- Locks nothing. Index: job_run_running_idx.
-- A function because it reads the server's counter before and after each scan, and because bitmap scans mark nothing.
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

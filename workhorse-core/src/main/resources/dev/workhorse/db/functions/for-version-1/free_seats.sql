-- Returns how many more jobs of a queue may start: 0 at its concurrency limit, and null if its rate is used up. Only
-- nodes of schema version 1 call it; newer ones call lock_queue.
-- Waits for the queue's advisory lock, and holds it until the transaction ends. Index: job_run_running_idx.
-- A function because its queries take new snapshots after the wait, so they count the jobs of every earlier claim.
create function workhorse.free_seats(of_queue text, most integer, seats integer, starts integer, period_ms bigint)
returns integer
language plpgsql volatile
set enable_seqscan = off
as $$
declare
  free integer;
begin
  perform pg_advisory_xact_lock(hashtextextended(concat_ws(' ', '${schema}', of_queue), 0));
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
end
$$;

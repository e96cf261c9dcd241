-- Tells how many more jobs of a queue may start: 0 if as many run as may, null if its rate is used up. Waits for other claims of the queue, and makes them wait until the transaction ends. Each query sees what was committed before it, and so the count under the lock sees all claims that were made under it.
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

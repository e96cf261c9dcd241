-- Only nodes of schema version 1 call it. They count the log, and what no newer node has moved there from start_rate.
create function workhorse.free_starts(of_queue text, of_key text, starts integer, period_ms bigint)
returns integer
language plpgsql volatile
as $$
declare
  moment timestamptz := workhorse.clock();
begin
  return starts
    - coalesce((select recent.count from workhorse.recent_starts(of_queue, of_key, period_ms, moment) as recent), 0)
    - coalesce((
      select ceil(starts * least(1, date_part('epoch', start_rate.full_at - moment) * 1000 / period_ms))
      from workhorse.start_rate
      where start_rate.queue = of_queue and start_rate.concurrency_key = of_key and start_rate.full_at > moment
    ), 0);
end
$$;

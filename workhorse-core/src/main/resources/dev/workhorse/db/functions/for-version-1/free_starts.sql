-- Returns how many more starts the rate of a concurrency key allows. An empty key means the whole queue. It counts
-- start_log, and what remains in start_rate from before the upgrade. It serves only nodes of schema version 1.
-- Locks nothing. Indexes: start_log_pk, start_rate_pk.
-- A function because free_seats and take_turns share it.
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

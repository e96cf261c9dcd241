-- Moves the starts logged since a time to now, for a queue and the given keys. A node calls it when handlers began
-- later than their claim, so that the rate limits the real starts.
-- Waits for the advisory locks of the queue and then of the keys, as held by claims, so the log's times stay in the
-- order of its totals. Index: start_log_pk.
-- A function because its update must see the starts that were logged during the wait.
create function workhorse.postpone_starts(of_queue text, keys text[], since timestamptz) returns void
language plpgsql volatile
set enable_seqscan = off
as $$
declare
  moment timestamptz := workhorse.clock();
begin
  perform pg_advisory_xact_lock(workhorse.limit_lock(of_queue, null));
  perform pg_advisory_xact_lock(workhorse.limit_lock(of_queue, key)) from unnest(keys) as key;
  update workhorse.start_log
  set at = moment,
      keep_until = start_log.keep_until + (moment - start_log.at)
  where start_log.queue = of_queue
    and start_log.concurrency_key = any (array_append(keys, ''))
    and start_log.at >= since
    and start_log.at < moment;
end
$$;

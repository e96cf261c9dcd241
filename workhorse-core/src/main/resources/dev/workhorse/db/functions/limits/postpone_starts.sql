-- Moves the start_log entries written at or after since to the current time, for a queue and the given concurrency
-- keys. A node calls this when handlers began noticeably later than their jobs were claimed, so that the rate limit
-- applies to the real start times.
-- Waits for the advisory locks that claims take: first that of the queue, then those of the keys. Each entry counts all
-- starts so far, and the locks ensure that a later entry never has a lower count. Index: start_log_pk.
-- This is a stored function because its update must see the starts that were logged during the wait.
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

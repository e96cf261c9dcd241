-- Moves the starts since a time to this moment, for a queue and some of its keys, because their handlers began late.
-- Takes the locks that claims take, so the log stays in the order of its numbers.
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

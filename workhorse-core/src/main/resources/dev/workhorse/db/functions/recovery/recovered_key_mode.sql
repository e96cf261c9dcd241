-- Returns the key_mode that a dead letter's key gets when the job is retried or redriven. If an operator had released
-- the key for reuse by new requests, its mode has the prefix "released-". The prefix is removed from a deduplication or
-- debounce key, so that the next request with the key replaces the job. It is also removed in the mode
-- while-unfinished, so that the job reserves its key again until it ends. Any other key stays released, so that the
-- next request is accepted as a new job.
-- Locks nothing.
-- This is a stored function because retries and redrives share this rule.
create function workhorse.recovered_key_mode(key_mode text) returns text
language sql immutable
as $$
  select case
    when key_mode like 'released-de%' or key_mode = 'released-while-unfinished' then replace(key_mode, 'released-', '')
    else key_mode
  end
$$;

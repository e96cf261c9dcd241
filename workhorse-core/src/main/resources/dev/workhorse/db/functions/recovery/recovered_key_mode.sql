-- Returns the key mode that a job has after a retry or a redrive. Recovery undoes the release of a dedupe or debounce
-- key, so that the next request replaces the job. Any other key stays released, so that its next request is accepted.
-- Locks nothing.
-- A function because retries and redrives share this rule.
create function workhorse.recovered_key_mode(key_mode text) returns text
language sql immutable
as $$
  select case when key_mode like 'released-de%' then replace(key_mode, 'released-', '') else key_mode end
$$;

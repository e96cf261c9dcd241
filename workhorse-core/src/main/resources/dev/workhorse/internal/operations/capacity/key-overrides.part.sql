-- Returns the overrides that have not ended, with the columns of key-limit-entries.part.sql, and their id and time.
-- The test for null tells the planner how few rows have an override.
select
  concurrency_key, queue, true as is_override, override_concurrency as concurrency, override_starts as starts,
  override_period_ms as period_ms, nullif(override_until, 'infinity') as until, override_audit as audit,
  cast(override_audit ->> 'id' as uuid) as id, cast(override_audit ->> 'at' as timestamptz) as at
from workhorse.key_limit
where override_until is not null and override_until > (select workhorse.clock())

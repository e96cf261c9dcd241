-- Defines the CTE request from the parameters of one enqueue request, with the columns that a batch has.
request as not materialized (
  select
    1 as ord, cast(:id as uuid) as id, :queue as queue, :type as type, :payload as payload,
    cast(:priority as bigint) as priority, :concurrency_key as concurrency_key, cast(:run_at as timestamptz) as run_at,
    :tags as tags, :options as options, :trace_context as trace_context, cast(:key_hash as bytea) as key_hash,
    cast(:key_mode as text) as key_mode, :key_scope as key_scope, :key_preview as key_preview,
    cast(:key_length as bigint) as key_length, cast(:key_fingerprint as bytea) as key_fingerprint,
    cast(:key_window_ms as bigint) as key_window_ms, cast(:hold_ms as bigint) as hold_ms,
    cast(:slot_ms as bigint) as slot_ms, cast(:secret_tag as bytea) as secret_tag,
    cast(:follow_up as boolean) as follow_up, :occurrence as occurrence,
    :required_concurrency_key as required_concurrency_key, :required_type as required_type
)

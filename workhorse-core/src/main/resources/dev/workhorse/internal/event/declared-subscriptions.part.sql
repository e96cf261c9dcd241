-- Defines declared, with a row for each subscription that this node's handlers declare.
declared as (
  select
    given.event, given.type, given.queue, cast(given.filter as jsonb) as filter,
    nullif(cast(given.payload_fields as text[]), '{}') as payload_fields, cast(given.options as jsonb) as options
  from unnest(
    cast(:event as text[]), cast(:type as text[]), cast(:queue as text[]), cast(:filter as text[]),
    cast(:payload_fields as text[]), cast(:options as text[])
  ) as given (event, type, queue, filter, payload_fields, options)
)

-- The latest :max_scanned open dead letters that may match the time and the error of a filter, as a table.
workhorse.open_letters(
  cast(:failed_from as timestamptz), cast(:failed_until as timestamptz), cast(:error_type as text),
  cast(:max_scanned as integer)
)

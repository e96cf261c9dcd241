-- A table expression for the latest :max_scanned dead letters that were not dismissed, redriven or replaced, and that
-- may match the time range and error of a filter. See open_letters for the limits of that match.
workhorse.open_letters(
  cast(:failed_from as timestamptz), cast(:failed_until as timestamptz), cast(:error_type as text),
  cast(:max_scanned as integer)
)

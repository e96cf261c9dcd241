-- A table expression for the latest :max_scanned dead letters in a time range that still need attention: no operator
-- has dismissed them, and no other job has taken over their work.
-- The filter :error_type is only a rough check of the exception class, so the caller must still compare the error
-- exactly.
workhorse.open_letters(
  cast(:failed_from as timestamptz), cast(:failed_until as timestamptz), cast(:error_type as text),
  cast(:max_scanned as integer)
)

-- The conflict clause for "insert into type_history as history". If the row exists, it adds the new counts and
-- histograms to the stored ones.
on conflict (minutes, at, type) do update
set accepted = history.accepted + excluded.accepted,
    repeated = history.repeated + excluded.repeated,
    succeeded = history.succeeded + excluded.succeeded,
    failed = history.failed + excluded.failed,
    failed_attempts = history.failed_attempts + excluded.failed_attempts,
    postponements = history.postponements + excluded.postponements,
    waits = history.waits + excluded.waits,
    runs = history.runs + excluded.runs,
    errors = case
      when excluded.errors is null then history.errors
      else workhorse.sum_errors(array[history.errors, excluded.errors])
    end

-- Sums the job statistics of a period in two ways. First comes one row for each minute or hour, numbered by step_no,
-- with a null type. Then comes one row for each job type, which covers the whole period. If :max_rows cuts the list of
-- types short, those with the most failures and then the most jobs are kept.
-- Locks: none.
-- Index: type_history_pk.
select
  step_no, type, sum(accepted) as accepted, sum(repeated) as repeated, sum(succeeded) as succeeded,
  sum(failed) as failed, sum(failed_attempts) as failed_attempts, sum(postponements) as postponements,
  cast(sum(waits) as text) as waits, cast(sum(runs) as text) as runs,
  cast(workhorse.sum_errors(array_agg(errors) filter (where errors is not null)) as text) as errors
from (
  select
    cast(floor(date_part('epoch', at - cast(:from as timestamptz)) / cast(:step_seconds as integer)) as integer)
      as step_no,
    type_history.*
  from workhorse.type_history
  where minutes in (1, 60)
    and at >= cast(:from as timestamptz)
    and at < cast(:until as timestamptz)
) as history
group by grouping sets ((step_no), (type))
order by step_no, sum(failed) + sum(failed_attempts) desc, sum(succeeded) desc, type
limit :max_rows

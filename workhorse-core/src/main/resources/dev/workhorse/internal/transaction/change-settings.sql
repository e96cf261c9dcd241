-- Changes settings until the transaction ends, and returns the previous value of each.
-- Locks: none.
select setting.name, setting.previous, set_config(setting.name, setting.value, true)
from (
  select given.name, given.value, current_setting(given.name) as previous
  -- The subqueries hide the sizes of the arrays from the planner, so that PostgreSQL keeps one plan instead of planning
  -- each call.
  from unnest((select cast(:names as text[])), (select cast(:settings as text[]))) as given (name, value)
  offset 0
) as setting

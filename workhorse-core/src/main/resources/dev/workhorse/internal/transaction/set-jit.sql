-- Sets jit until the transaction ends, and returns the previous value.
-- Locks: none.
select setting.previous, set_config('jit', :jit, true)
from (select current_setting('jit') as previous offset 0) as setting

-- Sets lock_timeout until the transaction ends, and returns the previous value.
-- Locks: none.
select setting.previous, set_config('lock_timeout', :timeout, true)
from (select current_setting('lock_timeout') as previous offset 0) as setting

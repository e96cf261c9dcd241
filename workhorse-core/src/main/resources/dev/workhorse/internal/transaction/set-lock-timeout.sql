-- Sets the lock timeout until the transaction ends, and returns the previous one.
select setting.previous, set_config('lock_timeout', :timeout, true)
from (select current_setting('lock_timeout') as previous offset 0) as setting

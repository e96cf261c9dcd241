-- A column: limits how long the transaction waits for a lock, if :max_wait is given. Select it before any lock.
case when cast(:max_wait as text) is not null then set_config('lock_timeout', :max_wait, true) end as max_wait

-- A column: limits how long the transaction waits for a lock, if :most_wait is given. Select it before any lock.
case when cast(:most_wait as text) is not null then set_config('lock_timeout', :most_wait, true) end as max_wait

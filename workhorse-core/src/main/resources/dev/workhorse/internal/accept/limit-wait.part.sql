-- A select-list column that sets the transaction's lock_timeout to :max_wait, unless that is null. Select it before the
-- statement takes any lock.
case when cast(:max_wait as text) is not null then set_config('lock_timeout', :max_wait, true) end as max_wait

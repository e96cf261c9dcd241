-- Makes PostgreSQL end this session if its client stays silent in a transaction for :limit_ms. With :local, that holds
-- only for the current transaction. Keeps a shorter limit, and then returns no row.
-- Locks: none.
select set_config(setting.name, cast(cast(:limit_ms as integer) as text), :local) as changed
from (values ('idle_in_transaction_session_timeout')) as setting (name)
where extract(epoch from cast(current_setting(setting.name) as interval)) * 1000
  not between 1 and cast(:limit_ms as integer)

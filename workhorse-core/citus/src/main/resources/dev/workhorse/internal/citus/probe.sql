-- Checks that this node can use a Citus shard. Reads and updates the shard without changing a row, and returns the
-- isolation level on the shard's server.
-- Index: key_secret_pk.
with written as (update workhorse.key_secret set id = id where id = 0)
select current_setting('transaction_isolation') as isolation
from workhorse.key_secret

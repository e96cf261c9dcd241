-- Reads and writes a shard without changing it, and reports the isolation level on its node. Index: key_secret_pk.
with written as (update workhorse.key_secret set id = id where id = 0)
select current_setting('transaction_isolation') as isolation
from workhorse.key_secret

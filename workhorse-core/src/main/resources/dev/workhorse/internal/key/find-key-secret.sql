-- Reads the secret that hashes the keys, and which releases have used the schema.
-- Locks: none.
-- Indexes: key_secret_pk.
select
  generated, wraps, upgraded,
  -- the upgrade from version 0 leaves an empty check value, which means the same as null
  nullif(check_value, '') as check_value
from workhorse.key_secret
where id = 1

-- Reads the secret that keys are hashed with, and what shows which one is in use. Locks nothing. Index: key_secret_pk.
-- The upgrade from version 0 leaves an empty check value, which is unbound like null.
select generated, nullif(check_value, '') as check_value, wraps
from workhorse.key_secret
where id = 1

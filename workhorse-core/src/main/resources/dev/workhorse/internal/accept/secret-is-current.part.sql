-- A condition that is true if the node hashed this statement's keys with the schema's current secret, or if the
-- statement has no keys (:secret_check is null).
cast(:secret_check as bytea) is null
  or :secret_check = (select check_value from workhorse.key_secret where id = 1)

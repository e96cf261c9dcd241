-- A condition: the keys of this statement were hashed with the secret that the schema has now, or there are no keys.
cast(:secret_check as bytea) is null
  or :secret_check = (select check_value from workhorse.key_secret where id = 1)

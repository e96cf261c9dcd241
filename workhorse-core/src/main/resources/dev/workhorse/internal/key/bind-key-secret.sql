-- Notes which secret keys are hashed with, unless another node has done so. Locks the one row. Index: key_secret_pk.
update workhorse.key_secret
set check_value = :check_value
where id = 1 and nullif(check_value, '') is null

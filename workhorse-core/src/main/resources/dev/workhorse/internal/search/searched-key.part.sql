-- Defines searched_key (concurrency_key): the key of the job :key_of. It has no row if that job is gone.
searched_key as materialized (
  select concurrency_key from workhorse.job where id = cast(:key_of as uuid)
)

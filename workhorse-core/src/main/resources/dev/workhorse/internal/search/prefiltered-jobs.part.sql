-- Defines stored (id, may_match) for all jobs, and live (id, may_match) for the unfinished ones, with ids from :from_id
-- up to :before_id. Only the one that :source names has rows. may_match compares the criteria of a search with the
-- table's own row, so that most jobs cost no lookup. Expects searched-key.part.sql.
stored as not materialized (
  select
    id,
    coalesce(type = :type, true) and coalesce(queue = :queue, true)
      and (cast(:concurrency_key as text) is null or concurrency_key = :concurrency_key)
      and (cast(:key_of as uuid) is null or concurrency_key = (select concurrency_key from searched_key)) as may_match
  from workhorse.job
  where :source = 'all' and id < :before_id and id >= :from_id
),
live as not materialized (
  select
    job_id as id,
    coalesce(type = :type, true) and coalesce(queue = :queue, true) and (fence > 0 or not :retrying)
      -- A job that waits for its prerequisites has no key in job_run yet.
      and (cast(:concurrency_key as text) is null or coalesce(concurrency_key = :concurrency_key, state = 'waiting'))
      and (
        cast(:key_of as uuid) is null
        or coalesce(concurrency_key = (select concurrency_key from searched_key), state = 'waiting')
      )
      and (coalesce(cast(state as text) = :state, true) or (state = 'running' and ahead)) as may_match
  from workhorse.job_run
  where :source = 'live' and job_id < :before_id and job_id >= :from_id
)

-- The columns error and has_result of a row of job_outcome.
-- has_result is true for an erased job, so callers get an error instead of null.
case when state <> 'succeeded' then coalesce(error ->> 'message', error ->> 'reason', error_type) end as error,
result is not null or error_type = 'erased' as has_result

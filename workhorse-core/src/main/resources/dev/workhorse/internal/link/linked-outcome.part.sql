-- The columns error and has_result of a row of job_outcome. An erased result counts, so that reading it fails.
case when state <> 'succeeded' then coalesce(error ->> 'message', error ->> 'reason', error_type) end as error,
result is not null or error_type = 'erased' as has_result

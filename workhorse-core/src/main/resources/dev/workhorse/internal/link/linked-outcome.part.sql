-- Select-list columns that summarize a row of job_outcome: error, which says why the job did not succeed, lost,
-- which is the member that its result has lost in JSON, and has_result.
-- has_result is true for a job whose data was erased, so that a caller who reads the result gets an error instead of
-- null.
case when state <> 'succeeded' then coalesce(error ->> 'message', error ->> 'reason', error_type) end as error,
error ->> 'lost' as lost,
result is not null or error_type = 'erased' as has_result

-- A condition on a row of job_wait: the wait has no timeout, and has lasted for over an hour.
-- Expects moment.at, the current time.
(job_wait.ended_at is null and job_wait.until is null and job_wait.since < moment.at - interval '1 hour')

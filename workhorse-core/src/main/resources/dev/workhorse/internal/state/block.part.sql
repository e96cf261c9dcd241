-- Holds jobs until release.part.sql releases them. A held job waits behind itself, so no promotion makes it ready.
-- The statement continues with further assignments, where and returning.
update workhorse.job_run
set state = 'waiting',
    after_id = job_run.job_id

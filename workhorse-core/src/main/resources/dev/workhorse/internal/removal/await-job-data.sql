-- Waits for and locks a row that must be changed to erase a job's personal data, after try-lock-job-data.sql has found
-- the row locked by another transaction.
-- Locks: that row of event, job_wait or job_run.
-- Indexes: event_pk, job_wait_pk, job_run_pk.
select case
  when cast(:event_id as uuid) is not null
  then (select true from workhorse.event where id = :event_id for update)
  when cast(:wait_name as text) is not null
  then (select true from workhorse.job_wait where job_id = :id and name = :wait_name for update)
  else (select true from workhorse.job_run where job_id = :id for update)
end as stored

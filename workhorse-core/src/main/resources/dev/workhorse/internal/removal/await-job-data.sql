-- Waits for the row that try-lock-job-data.sql has found busy.
-- Locks: that event, wait or run.
-- Indexes: event_pk, job_wait_pk, job_run_pk.
select case
  when cast(:event_id as uuid) is not null
  then (select true from workhorse.event where id = :event_id for update)
  when cast(:wait_name as text) is not null
  then (select true from workhorse.job_wait where job_id = :id and name = :wait_name for update)
  else (select true from workhorse.job_run where job_id = :id for update)
end as stored

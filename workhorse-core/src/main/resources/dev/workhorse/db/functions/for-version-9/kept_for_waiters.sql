-- Returns those of the given finished jobs that the clean-up of 0.12.0 must keep. That release chooses jobs by its own
-- properties, so this also returns those that the store keeps for longer, and superseded jobs with an open failure job.
-- It also returns cancelled jobs with any failure job, because that release would leave their job_failure rows behind.
-- Where no node has set a time for succeeded or cancelled jobs, the properties of 0.12.0 decide.
-- Takes no lock itself: the caller has locked the jobs. Indexes: job_outcome_pk, and those of the functions it calls.
-- This is a stored function because nodes of schema version 9 call it.
create function workhorse.kept_for_waiters(jobs uuid[]) returns setof uuid
language plpgsql volatile strict
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
begin
  return query
  select workhorse.needed_by_waiters(jobs)
  union
  select given.id
  from workhorse.retentions(false) as retention
  cross join (select workhorse.clock() as at offset 0) as moment
  cross join unnest(jobs) as given (id)
  cross join lateral (select * from workhorse.job_outcome where job_id = given.id limit 1) as outcome
  where case
    when not
      \ir ../../../internal/maintenance/retention-is-over.part.sql
    then true
    when outcome.state = 'superseded' then workhorse.failure_state(given.id) = 'failure-job-open'
    when outcome.state = 'cancelled' then (select true from workhorse.job_failure where job_id = given.id)
  end;
end
$$;

-- Reads the details that the view of a workflow shows for each given job: its queue, type and state, and its error
-- message or the reason for its cancellation, cut to :max_message characters.
-- Locks: none.
-- Indexes: job_pk, job_run_pk, job_outcome_pk, job_event_pk.
select
  job.id, job.queue, job.type, job.created_at, failure.error ->> 'type' as error_type,
  coalesce(outcome.state, (select cast(state as text) from workhorse.job_run where job_id = job.id)) as state,
  left(reason.message, :max_message) as error_message, length(reason.message) > :max_message as error_message_cut
from unnest(cast(:ids as uuid[])) as given (id)
cross join lateral (select * from workhorse.job where job.id = given.id limit 1) as job
left join lateral (select state, error from workhorse.job_outcome where job_id = job.id limit 1) as outcome on true
left join lateral (select error from workhorse.current_error(job.id) limit 1) as failure on true
cross join lateral (select coalesce(failure.error ->> 'message', outcome.error ->> 'reason') as message) as reason

-- Superseded jobs get a state of their own. They were stored as failed, and keep the default retention of that state.
alter table ${schema}.job_outcome
  drop constraint job_outcome_state_ck,
  add constraint job_outcome_state_ck check (state in ('succeeded', 'failed', 'cancelled', 'superseded')),
  add column error_type text generated always as (error ->> 'type') stored;
comment on table ${schema}.job_outcome is 'Finished jobs. The failed ones are the dead letters; a superseded one has failed because a newer job took its place.';
comment on column ${schema}.job_outcome.error_type is 'The class of the exception that a failed job ended with; null for none.';

update ${schema}.job_outcome
set state = 'superseded', keep_until = finished_at + interval '14 days'
where state = 'failed' and error_type = 'superseded';

update ${schema}.job
set newer_id = cast(job_event.details ->> 'as' as uuid)
from ${schema}.job_event
where job_event.job_id = job.id and job_event.kind = 'superseded';

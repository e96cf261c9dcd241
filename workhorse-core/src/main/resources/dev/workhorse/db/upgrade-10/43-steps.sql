--liquibase formatted sql

--changeset workhorse:10-step-fence
alter table ${schema}.checkpoint add column fence bigint;
comment on column ${schema}.checkpoint.fence is
  'That of the attempt that stored the step; null if an earlier release did.';

--changeset workhorse:10-step-failures
alter table ${schema}.checkpoint add column failure_of text;
comment on column ${schema}.checkpoint.failure_of is
  'The step whose work threw the exception in value; null for any other row. The name then also has the number of the try.';

--changeset workhorse:10-wait-after-rollback
alter table ${schema}.job_wait add column after_rollback boolean;
comment on column ${schema}.job_wait.after_rollback is
  'Whether a step before the wait was rolled back and not taken again, so that it is new whenever the job wakes.';

--changeset workhorse:10-question
alter table ${schema}.job_wait add column question jsonb;
comment on column ${schema}.job_wait.question is 'What the handler has asked; null for a wait without a question.';

--changeset workhorse:10-question-id
alter table ${schema}.job_wait add column question_id uuid;
comment on column ${schema}.job_wait.question_id is 'Identifies the question. Its answer is the signal in event.';

--changeset workhorse:10-question-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_wait_question_uq;
create unique index concurrently job_wait_question_uq on ${schema}.job_wait (question_id)
  where question_id is not null;

-- Finds a question by its id, with its state and its answer, to decide about a new answer.
-- Locks: none.
-- Indexes: job_wait_question_uq, event_name_idx, job_run_pk, job_wait_pk.
select
  job_id, name, answer_schema,
  (
    select cast(event.payload as text)
    from workhorse.event
    where event.name = job_wait.event
    order by event.emitted_at
    limit 1
  ) as answer,
  (
    \ir question-state.part.sql
  ) as state
from workhorse.job_wait
where question_id = :question_id

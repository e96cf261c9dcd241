-- Finds the question of a job that can be answered now.
-- Locks: none.
-- Indexes: job_wait_pk, event_name_idx, job_run_pk.
select question_id, name, coalesce(cast(question as text), 'null') as question, answer_schema, until
from workhorse.job_wait
where job_id = :job_id
  and question_id is not null
  and ended_at is null
  and 'open' =
    \ir question-state.part.sql

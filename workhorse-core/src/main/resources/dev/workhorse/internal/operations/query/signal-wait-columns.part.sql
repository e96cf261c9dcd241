-- The select-list columns that describe a wait for a signal or an answer, from the rows job_wait, job_run and job.
-- A question is shown under the name of its step, because the name of its signal is internal.
job_wait.job_id, job_run.queue, job_run.type, job_wait.name as step,
case when job_wait.question_id is null then workhorse.signal_name(job_wait.event) else job_wait.name end as signal,
job_wait.since, job_wait.until, job_wait.answer_schema, job_wait.question_id, job.tags,
(
  select
    \ir payload-excerpt.part.sql
  from (select job_wait.question as payload) as job
) as question_excerpt,
\ir payload-excerpt.part.sql
